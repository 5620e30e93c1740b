import { openSetup } from '../page/column.ts';
import { browseStories } from '../page/side-view.ts';
import { pageSession } from '../store.ts';
import type { Commands } from './command.ts';
import { always } from './conditions.ts';

/** Opening the library, Setup and the list of shortcuts. */
export const pageCommands = {
  search: {
    label: 'Search, or open another story',
    keys: ['O'],
    isEnabled: always,
    run: browseStories,
  },
  openSetup: { label: 'Setup', keys: ['S'], run: () => openSetup() },
  listShortcuts: {
    label: 'Keyboard shortcuts',
    keys: ['?'],
    isEnabled: always,
    run: () => pageSession.openDialog('keys'),
  },
} satisfies Commands;
