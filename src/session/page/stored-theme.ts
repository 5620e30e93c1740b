import { readLocalStorage } from '../storage/local.ts';

/** Where the browser stores the theme that the user chose. */
export const THEME_STORAGE_KEY = 'quorate.theme';

/** Applies the stored theme. Without one, the page follows the system. */
export const restoreTheme = (): void => {
  const theme = readLocalStorage(THEME_STORAGE_KEY);
  if (theme === 'light' || theme === 'dark') document.documentElement.dataset['theme'] = theme;
};
