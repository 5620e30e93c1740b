import type { AnyStateNode } from 'xstate';
import { ancestry, statesIn, stateValueOf } from '../../sim/machine/statechart.ts';
import type { ActiveState } from '../../sim/protocol/state-changes.ts';
import type { NodeState } from '../../sim/run/record.ts';
import { activePaths } from './state-values.ts';

/** Lists the events that can move a server out of a state. With `always`, a transition without a target may do so too. */
const listExits = (leaf: AnyStateNode, { always, transitions }: AnyStateNode): readonly string[] =>
  [...transitions]
    .filter(([, all]) =>
      all.some(({ target }) => (target ? !target.includes(leaf) : always !== undefined)),
    )
    .map(([type]) => type)
    .filter((type) => !type.startsWith('xstate.') && !type.includes('*'));

/** Returns a server's innermost active states, each with what the chart makes it wait for. */
export const listActiveStates = (root: AnyStateNode, state: NodeState): readonly ActiveState[] => {
  const paths = activePaths(stateValueOf(state)).map((path) => path.join('.'));
  return statesIn(root)
    .filter(({ path }) => paths.includes(path.join('.')))
    .map((leaf) => {
      const states = ancestry(leaf);
      const exits = states.map((each) => listExits(leaf, each));
      // The innermost exits are the state's own purpose. An outer state's apply to its siblings too.
      const awaited = exits.find(({ length }) => length > 0) ?? [];
      const isIdle = leaf.type === 'final' || awaited.includes('request');
      return {
        id: leaf.id,
        name: leaf.key,
        awaited: isIdle ? [] : awaited,
        hasTimer: states.some(({ after }) => after.length > 0),
      };
    });
};
