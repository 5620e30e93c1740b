import { restartLastCrashed, toggleCrash } from '../actions/commands.ts';
import type { PageCommandsByName } from './command.ts';
import { isClusterShown } from './conditions.ts';

/** Crashing and restarting servers. */
export const crashCommands = {
  toggleCrash: {
    label: 'Crash or restart the selected node (default: the leader)',
    keys: ['K'],
    isEnabled: isClusterShown,
    run: toggleCrash,
  },
  restartLast: {
    label: 'Restart the node that crashed last',
    keys: ['Shift+K'],
    isEnabled: isClusterShown,
    run: restartLastCrashed,
  },
} satisfies PageCommandsByName;
