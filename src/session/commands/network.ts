import { healAll } from '../actions/commands.ts';
import { toggleByHand } from '../by-hand/toggle.ts';
import type { PageCommandsByName } from './command.ts';
import { isClusterShown } from './conditions.ts';
import { HEAL_SHORTCUT } from './heal-shortcut.ts';

/** Partitioning and healing the network, and holding its messages. */
export const networkCommands = {
  partition: {
    label: 'Partition: drag a line, or type one side’s server numbers and press Enter',
    keys: ['C'],
    run: (cluster) => cluster.setSlicing(!cluster.store.getState().slicing),
  },
  heal: {
    label: 'Heal the network',
    keys: HEAL_SHORTCUT.keys,
    isEnabled: isClusterShown,
    run: healAll,
  },
  toggleByHand: { label: 'Go on by hand, or let time run', keys: ['Shift+H'], run: toggleByHand },
} satisfies PageCommandsByName;
