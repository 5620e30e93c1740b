import { writeLocalStorage } from '../storage/local.ts';
import { THEME_STORAGE_KEY } from './stored-theme.ts';

/** The user's theme preference. */
export type Theme = 'system' | 'light' | 'dark';

/** The themes, in the order in which the shortcut cycles through them. */
export const THEMES: readonly Theme[] = ['system', 'light', 'dark'];

/** Returns the next theme in the cycle. */
export const nextTheme = (theme: Theme): Theme =>
  THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length] ?? 'system';

/** Returns the theme stored on an earlier visit. */
export const storedTheme = (): Theme => {
  const chosen = typeof document === 'undefined' ? undefined : document.documentElement.dataset;
  const theme = chosen?.['theme'];
  return theme === 'light' || theme === 'dark' ? theme : 'system';
};

/** Applies a theme and stores it if the browser allows. */
export const applyTheme = (theme: Theme): void => {
  if (typeof document === 'undefined') return;
  if (theme === 'system') delete document.documentElement.dataset['theme'];
  else document.documentElement.dataset['theme'] = theme;
  writeLocalStorage(THEME_STORAGE_KEY, theme === 'system' ? null : theme);
};
