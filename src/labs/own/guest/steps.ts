/* A step here is the step that the command takes: the real kit runs the real XState. */
import { type Interpreter, interpret } from '../../../kit/node/interpreter.ts';
import type { StepResult } from '../../../kit/node/step-context.ts';
import type { AnyState } from '../../../kit/node/types.ts';
import { lazy } from '../../../kit/protocol/lazy.ts';
import { tracedHandlers } from '../../../kit/statechart/trace-step.ts';
import type { EventBase } from '../../../sim/machine/wire.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { encode } from '../codec.ts';
import { withPlainNote } from '../plain-note.ts';
import { withBudget } from './budget.ts';
import { requireExact } from './inexact-maths.ts';
import { aliased, textOf } from './states.ts';

/** The command repeats every step to detect hidden state. Here each kind of step is repeated at first, and then at intervals. */
const FIRST_REPEATED_STEPS = 8;
const STEPS_BETWEEN_REPEATS = 32;

const NONDETERMINISTIC =
  'The step is nondeterministic: it gave two different results for the same state and event. Keep all variables in the server’s state, not outside functions.';

/** Takes a step, and encodes its new state, the fields that changed, its effects and its target. */
const report = (
  before: AnyState,
  event: EventBase,
  step: (event: EventBase) => StepResult,
): string => {
  // Copying the event reads each of these once. Any further read is the node's.
  const reads = { now: 0, random: 0 };
  const { effects, state, target } = step({
    ...event,
    get now() {
      reads.now += 1;
      return event.now;
    },
    get random() {
      reads.random += 1;
      return event.random;
    },
  });
  const changed = Object.keys(state).filter(
    (name) => !(name in before) || before[name] !== state[name],
  );
  return encode({
    state: changed.length === 0 ? null : textOf(state),
    changed,
    effects: effects.map(withPlainNote),
    target,
    isTimeless: reads.now <= 1 && reads.random <= 1,
  });
};

/** Returns the requests that run a protocol's servers. */
export const createSteps = ({ machine }: Protocol) => {
  const interpreter = interpret(machine.config.meta.definition, { aliased });
  const traced = lazy((): { chart: Interpreter['chart'] | null } => ({
    chart: tracedHandlers(machine),
  }));
  const counts = new Map<string, number>();
  const checked = (kind: string, compute: () => string): string => {
    const run = (): string => withBudget(() => requireExact(compute));
    const count = counts.get(kind) ?? 0;
    const result = run();
    const isRepeated = count < FIRST_REPEATED_STEPS || count % STEPS_BETWEEN_REPEATS === 0;
    if (isRepeated && run() !== result) throw new Error(NONDETERMINISTIC);
    counts.set(kind, count + 1);
    return result;
  };
  return {
    initialState: (input: never) =>
      checked('initialState', () => encode(textOf(interpreter.initialState(input)))),
    start: (state: AnyState, event: EventBase) =>
      checked('start', () => report(state, event, (each) => interpreter.start(state, each))),
    step(state: AnyState, event: EventBase, role: string, type: string, isTraced: boolean) {
      const transition = (isTraced ? traced() : interpreter).chart?.get(role)?.get(type);
      if (transition === undefined) throw new Error(`"${role}" does not handle "${type}".`);
      const step = (each: EventBase): StepResult => transition.step(state, each, true);
      return checked(`${role} ${type}`, () => report(state, event, step));
    },
  };
};
