import { nextTheme } from '../page/theme.ts';
import { session } from '../store.ts';
import type { Commands } from './command.ts';
import { always } from './conditions.ts';

/** The page's colours. */
export const themeCommands = {
  cycle: {
    label: 'Switch theme: light, dark or system',
    keys: ['T'],
    isEnabled: always,
    run: () => {
      const theme = nextTheme(session.store.getState().theme);
      session.setTheme(theme);
      session.announce(`Theme: ${theme}.`);
    },
  },
} satisfies Commands;
