import { createGlobalStore } from '../../runtime/stores.ts';
import { readStored, writeStored } from '../storage/local.ts';

const STORAGE_KEY = 'quorate.shortcuts';

/**
 * The setting for whether letters, digits, punctuation and Space act as shortcuts. They can be switched off, because
 * dictation and stray key presses would change the run.
 */
export const useShortcuts = createGlobalStore(() => ({
  hasCharacterKeys: readStored(STORAGE_KEY) !== 'off',
}));

/** Switches the single-key shortcuts on or off, and stores the choice on the device. */
export const setCharacterKeys = (hasCharacterKeys: boolean): void => {
  useShortcuts.setState({ hasCharacterKeys });
  writeStored(STORAGE_KEY, hasCharacterKeys ? 'on' : 'off');
};

/** Returns whether a key, such as `Shift+K`, types a character and such keys are switched off. */
export const isSwitchedOff = (key: string): boolean =>
  !useShortcuts.getState().hasCharacterKeys && /^(Shift\+)?(.|Space)$/.test(key);
