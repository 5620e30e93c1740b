import { useSyncExternalStore } from 'react';
import { readStored, writeStored } from '../storage/local.ts';
import { watchOtherTabs } from '../storage/watch-storage.ts';
import { useCourseContext } from './context.ts';

const RESET_KEY = 'quorate.reset';

const readReset = (): string => readStored(RESET_KEY) ?? '';

/** Tells the other tabs that work has been reset or restored. */
export const announceReset = (): void => void writeStored(RESET_KEY, `${Number(readReset()) + 1}`);

/** Returns a key that changes when a page must read its work again: in another folder, or after a reset in another tab. */
export const useWorkKey = (): string =>
  `${useCourseContext(({ scope }) => scope)} ${useSyncExternalStore(watchOtherTabs, readReset)}`;
