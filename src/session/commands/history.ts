import { UNDO } from '../../text/standard-shortcuts.ts';
import type { PageCommandsByName } from './command.ts';
import { isRunShownWithoutRemote } from './conditions.ts';

/** A run's branches and its undo history. */
export const historyCommands = {
  showBranches: {
    label: 'List the branches',
    keys: ['B'],
    isEnabled: isRunShownWithoutRemote,
    run: (cluster) => cluster.openDialog('branches'),
  },
  undo: {
    label: 'Undo the last change of script, settings or branches',
    shortLabel: 'Undo',
    keys: UNDO.keys,
    isOffered: (cluster) => cluster.store.getState().canUndo,
    run: (cluster) => cluster.undo(),
    inView: ({ undo }) => undo,
  },
  redo: {
    label: 'Redo the change that was undone last',
    keys: ['Ctrl+Shift+Z'],
    run: (cluster) => cluster.redo(),
    inView: ({ redo }) => redo,
  },
} satisfies PageCommandsByName;
