import { useSyncExternalStore } from 'react';
import { readLocalStorage, writeLocalStorage } from '../storage/local.ts';
import { watchOtherTabs } from '../storage/watch-storage.ts';
import { useCourseContext } from './context.ts';

const RESET_KEY = 'quorate.reset';

const readReset = (): string => readLocalStorage(RESET_KEY) ?? '';

/** Tells the other tabs that work has been reset or restored. */
export const announceWorkReset = (): void =>
  void writeLocalStorage(RESET_KEY, `${Number(readReset()) + 1}`);

/** Returns a key that changes when a page must read its work again: in another folder, or after a reset in another tab. */
export const useWorkReloadKey = (): string =>
  `${useCourseContext(({ scope }) => scope)} ${useSyncExternalStore(watchOtherTabs, readReset)}`;
