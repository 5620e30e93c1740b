import { nextTheme } from '../page/theme.ts';
import { pageSession } from '../store.ts';
import type { PageCommandsByName } from './command.ts';
import { isAlwaysEnabled } from './conditions.ts';

/** The page's colours. */
export const themeCommands = {
  cycle: {
    label: 'Switch theme: light, dark or system',
    keys: ['T'],
    isEnabled: isAlwaysEnabled,
    run: () => {
      const theme = nextTheme(pageSession.store.getState().theme);
      pageSession.setTheme(theme);
      pageSession.announce(`Theme: ${theme}.`);
    },
  },
} satisfies PageCommandsByName;
