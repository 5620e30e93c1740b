import type { AnyStateMachine, AnyStateNode } from 'xstate';
import { InvariantError, invariant } from '../../sim/scenario/errors.ts';
import { unknownName } from '../../story/names.ts';
import { combinationOf } from './references.ts';
import { nameState, statesIn } from './structure.ts';

const CHILD_ACTOR =
  'a child actor runs outside the simulation, so the run could not be replayed. Use a nested or parallel state. To wait, use "after", or send a message and handle its reply.';
const OTHER_ACTOR =
  'the event would bypass the simulated network, so the run could not be replayed. Use context.node.send(to, message), or raise for an event to this server.';

/** The reason for each refusal and its alternative, mostly by the type of XState's action. */
const REFUSALS: Readonly<Record<string, string>> = {
  invoke: `invoke: ${CHILD_ACTOR}`,
  'xstate.spawnChild': `spawn or spawnChild: ${CHILD_ACTOR}`,
  'xstate.stopChild': `stopChild: ${CHILD_ACTOR}`,
  'xstate.sendTo': `sendTo, sendParent, forwardTo or self.send: ${OTHER_ACTOR}`,
  'xstate.emit':
    'emit: it has no listeners. Use context.node.send(to, message) for a message, or context.node.note(text) for the reader.',
};

/** Returns an error that is also a `Mistake`, so that a loader can find the line of its word. */
const mistakeIn = ({ path }: AnyStateNode, word: string, problem: string): InvariantError =>
  Object.assign(new InvariantError(`${nameState(path)} ${problem}`), { keys: [...path, word] });

/** Completes "A server …" for a feature that is refused. */
export const describeRefusal = (feature: string): string => `cannot use ${REFUSALS[feature]}`;

/** Throws if a feature of XState has no meaning in a replayable run. */
export const refuseUnsupported = (feature: string, state?: AnyStateNode): void => {
  if (!Object.hasOwn(REFUSALS, feature)) return;
  const problem = describeRefusal(feature);
  throw state
    ? mistakeIn(state, feature.replace('xstate.', ''), problem)
    : new InvariantError(`A server ${problem}`);
};

const typeOf = (value: unknown): string =>
  typeof value === 'string' ? value : ((value as { type?: string } | undefined)?.type ?? '');

const checkState = (state: AnyStateNode, { implementations }: AnyStateMachine): void => {
  const resolve = (noun: 'action' | 'guard' | 'delay', used: unknown): unknown => {
    if (typeof used !== 'string' && typeof used !== 'object') return used;
    const known: Readonly<Record<string, unknown>> = implementations[`${noun}s`];
    const name = typeOf(used);
    if (known[name] !== undefined) return known[name];
    const names = Object.keys(known);
    // A machine without names of this kind may have no call of `setup` at all.
    const advice =
      names.length > 0
        ? unknownName(noun, name, names)
        : `Unknown ${noun} "${name}". Write a ${noun === 'delay' ? 'number of milliseconds' : 'function'} in its place, or define it, as in setup({ ${noun}s: { ${name}: … } }).createMachine(…).`;
    throw mistakeIn(state, name, `uses a name that is not defined. ${advice}`);
  };
  if (state.invoke.length > 0) refuseUnsupported('invoke', state);
  const { initial } = state.config;
  const children = Object.keys(state.states);
  if (typeof initial === 'string' && !children.includes(initial))
    throw mistakeIn(
      state,
      initial,
      `has a wrong "initial". ${unknownName('state', initial, children)}`,
    );
  const transitions = [...[...state.transitions.values()].flat(), ...(state.always ?? [])];
  for (const action of [
    ...state.entry,
    ...state.exit,
    ...transitions.flatMap(({ actions }) => actions),
  ])
    refuseUnsupported(typeOf(resolve('action', action)), state);
  const resolveGuard = (guard: unknown): void =>
    combinationOf(resolve('guard', guard))?.operands.forEach(resolveGuard);
  for (const { guard } of transitions) resolveGuard(guard);
  for (const { delay } of state.after) resolve('delay', delay);
};

/** Throws if a machine visibly uses an unsupported feature, or an action, guard or delay that it lacks. */
export const checkMachine = (machine: AnyStateMachine): void => {
  invariant(
    typeof machine?.getInitialSnapshot === 'function',
    '"machine" must be an XState 5 machine: the result of setup(…).createMachine(…).',
  );
  for (const state of statesIn(machine.root)) checkState(state, machine);
};
