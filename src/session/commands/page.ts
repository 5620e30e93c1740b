import { openSetup } from '../page/column.ts';
import { openLibrary } from '../page/side-view.ts';
import { pageSession } from '../store.ts';
import type { PageCommandsByName } from './command.ts';
import { isAlwaysEnabled } from './conditions.ts';

/** Opening the library, Setup and the list of shortcuts. */
export const pageCommands = {
  search: {
    label: 'Search, or open another story',
    keys: ['O'],
    isEnabled: isAlwaysEnabled,
    run: openLibrary,
  },
  openSetup: { label: 'Setup', keys: ['S'], run: () => openSetup() },
  listShortcuts: {
    label: 'Keyboard shortcuts',
    keys: ['?'],
    isEnabled: isAlwaysEnabled,
    run: () => pageSession.openDialog('keys'),
  },
} satisfies PageCommandsByName;
