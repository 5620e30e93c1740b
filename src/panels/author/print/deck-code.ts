import type { ReactElement } from 'react';
import { createGlobalStore } from '../../../runtime/stores.ts';

/**
 * The field with the embed code for reveal.js, which the Slides dialog shows. The Share dialog has the link, so it
 * builds the field and stores it here before it closes.
 */
export const useRevealJsCodeField = createGlobalStore<ReactElement | null>(() => null);
