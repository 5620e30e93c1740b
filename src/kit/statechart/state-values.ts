import type { StateValue } from 'xstate';

/** The names of the states in which a server is drawn as the leader. */
export const LEADING_STATES: readonly string[] = ['leader', 'primary'];

/** Lists the paths of the innermost active states: `{ backup: 'trusting' }` has the one path `backup`, `trusting`. */
export const activePaths = (value: StateValue = {}): readonly (readonly string[])[] =>
  typeof value === 'string'
    ? [[value]]
    : Object.entries(value).flatMap(([name, inner]) => {
        const paths = activePaths(inner);
        return paths.length === 0 ? [[name]] : paths.map((path) => [name, ...path]);
      });

/**
 * Returns whether a server is in a state, at any depth and in any parallel region. Unlike a comparison of `role`, it
 * stays true when that state gains states of its own. A path such as `backup.trusting` tells equal names apart.
 * @example nodes.filter(({ state }) => isInState(state, 'leader'))
 */
export const isInState = (
  state: { readonly role: string; readonly stateValue?: StateValue },
  name: string,
): boolean =>
  activePaths(state.stateValue ?? state.role).some((path) =>
    `.${path.join('.')}.`.includes(`.${name}.`),
  );
