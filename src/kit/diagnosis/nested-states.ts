import type { AnyStateNode } from 'xstate';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isObject } from '../../sim/data/type-guards.ts';
import { statechartOf, statesIn } from '../../sim/machine/statechart.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { trackReads } from '../node/values.ts';
import type { Invariant, NodeSnapshot } from '../protocol/invariant.ts';
import { rolesOf } from '../statechart/structure.ts';

type State = { readonly stateValue?: unknown };

/** What an invariant has read of the servers' states. */
interface Reads {
  readonly fields: Set<PropertyKey>;
  /** The names that it has looked up in a nested `stateValue`, as `matchesState` does. */
  readonly names: Set<PropertyKey>;
  hasMetNestedValue: boolean;
  hasOpenedNestedValue: boolean;
}

const watchValue = (value: object, reads: Reads): object => {
  const open = <Result>(result: Result): Result => {
    reads.hasOpenedNestedValue = true;
    return result;
  };
  // A copy, because a proxy may not differ from a frozen object.
  return new Proxy(
    { ...value },
    {
      get: (target, name) => open(Reflect.get(target, name)),
      ownKeys: (target) => open(Reflect.ownKeys(target)),
      has(target, name) {
        reads.names.add(name);
        return open(name in target);
      },
    },
  );
};

const watchState = (state: State, reads: Reads): State => {
  const { stateValue } = state;
  const copy = {
    ...state,
    get stateValue() {
      if (!isObject(stateValue)) return stateValue;
      reads.hasMetNestedValue = true;
      return watchValue(stateValue, reads);
    },
  };
  return trackReads(copy, reads.fields);
};

/** Evaluates an invariant after every change in a trial, since `up && state.role` reads nothing in some states. */
const findReads = ({ holds }: Invariant<State>, steps: readonly EventRecord[]): Reads => {
  const reads: Reads = {
    fields: new Set(),
    names: new Set(),
    hasMetNestedValue: false,
    hasOpenedNestedValue: false,
  };
  const nodes = new Map<NodeId, NodeSnapshot<State>>();
  for (const { after, before, node } of steps) {
    if (node === null || after === null || after === before) continue;
    nodes.set(node, { id: node, state: watchState(after.context as State, reads), up: true });
    try {
      holds([...nodes.values()]);
    } catch {
      // It may need servers that have not started yet. A run reports any real exception.
    }
  }
  return reads;
};

const describeMistake = (reads: Reads, root: AnyStateNode): string | null => {
  const roles = rolesOf(root);
  const states = statesIn(root).filter(({ parent, type }) => parent && type !== 'history');
  // A parallel region is always active, so nobody tests for it.
  const hidden = states.filter((each) => !roles.has(each) && each.parent?.type !== 'parallel');
  const example = hidden.find(({ key }) => key === 'leader' || key === 'primary') ?? hidden.at(-1);
  const advise = (name: string): string =>
    `Use isInState(state, '${name}'), which finds a state at any depth.`;
  if (example && reads.fields.has('role'))
    return `reads "role", which names only one innermost state, and so is never ${hidden.map(({ key }) => `"${key}"`).join(' or ')}. ${advise(example.key)}`;
  if (reads.hasMetNestedValue && !reads.hasOpenedNestedValue)
    return `compares "stateValue" as a whole, but in a nested state that is an object. ${advise((example ?? states.at(-1))?.key ?? '')}`;
  const nested = states.find(({ key }) => reads.names.has(key) && !(key in root.states));
  return nested
    ? `looks for "${nested.key}" among the outermost states, but its path is "${nested.path.join('.')}". ${advise(nested.key)}`
    : null;
};

/** Returns a warning for each invariant whose test for a state may never be true, because the machine nests its states. */
export const nestedStateWarnings = (
  { invariants = [], machine }: Protocol & { readonly invariants?: readonly Invariant<State>[] },
  steps: readonly EventRecord[],
): readonly string[] => {
  const root = statechartOf(machine)?.root;
  if (!root || statesIn(root).every(({ path }) => path.length < 2)) return [];
  return invariants.flatMap((invariant) => {
    const mistake = describeMistake(findReads(invariant, steps), root);
    return mistake === null ? [] : `The invariant "${invariant.name}" ${mistake}`;
  });
};
