import { createGlobalStore } from '../../runtime/stores.ts';
import { readLocalStorage, writeLocalStorage } from '../storage/local.ts';

const STORAGE_KEY = 'quorate.shortcuts';

/**
 * The setting for whether letters, digits, punctuation and Space act as shortcuts. They can be switched off, because
 * dictation and stray key presses would change the run.
 */
export const useCharacterKeySetting = createGlobalStore(() => ({
  hasCharacterKeys: readLocalStorage(STORAGE_KEY) !== 'off',
}));

/** Switches the single-key shortcuts on or off, and stores the choice on the device. */
export const setCharacterKeysEnabled = (hasCharacterKeys: boolean): void => {
  useCharacterKeySetting.setState({ hasCharacterKeys });
  writeLocalStorage(STORAGE_KEY, hasCharacterKeys ? 'on' : 'off');
};

/** Returns whether a key, such as `Shift+K`, types a character and such keys are switched off. */
export const isCharacterKeyDisabled = (key: string): boolean =>
  !useCharacterKeySetting.getState().hasCharacterKeys && /^(Shift\+)?(.|Space)$/.test(key);
