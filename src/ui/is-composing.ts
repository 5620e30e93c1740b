import type { KeyboardEvent } from 'react';

/** Safari ends a composition before the key that confirms it, which then has only this code. */
const INPUT_METHOD_CODE = 229;

/** Whether a key belongs to an input method, such as the Enter that confirms a Japanese word. */
export const isComposing = ({ nativeEvent }: KeyboardEvent): boolean =>
  nativeEvent.isComposing || nativeEvent.keyCode === INPUT_METHOD_CODE;
