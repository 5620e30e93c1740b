import type { ReactElement } from 'react';
import { createGlobalStore } from '../../../runtime/stores.ts';

/** The field with the code for reveal.js. Share has the link, and leaves the field here as it closes for Slides. */
export const useDeckCode = createGlobalStore<ReactElement | null>(() => null);
