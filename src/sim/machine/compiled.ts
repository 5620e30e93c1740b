import type { AnyEventObject, AnyStateMachine } from 'xstate';
import type { NodeState } from '../run/record.ts';
import {
  type CompiledMachineTable,
  CompileError,
  compile,
  type MachineDialect,
  takeStep,
} from './compile.ts';
import { type MachineDriver, type MachineEvent, noEffects } from './driver.ts';
import type { AnyEffect } from './effect.ts';

interface Step {
  context: unknown;
  effects: readonly AnyEffect[];
}

/** For machines, such as the client's, whose actions are `assign` with a function, and `effects`. */
const pureDialect: MachineDialect<Step> = {
  contextOf: ({ context }) => context,
  guardOf: ({ implementation, params }) =>
    typeof implementation === 'function' && typeof params !== 'function'
      ? ({ context }, event) => implementation({ context, event }, params)
      : undefined,
  actionOf({ implementation, name, params = noEffects }) {
    if (name === 'effects')
      return (step, event) => {
        const { context, effects } = step;
        const added = typeof params === 'function' ? params({ context, event }) : params;
        step.effects = effects.length === 0 ? added : [...effects, ...added];
      };
    const { assignment }: Partial<AnyEventObject> = implementation;
    if (name !== null || typeof assignment !== 'function') return undefined;
    return (step, event) => {
      const { context } = step;
      step.context = Object.assign({}, context, assignment({ context, event }));
    };
  },
};

/** Returns a driver that runs a flat machine's compiled table, or null if the machine is nested or cannot be compiled. */
export const compiledDriver = (
  machine: AnyStateMachine,
  general: MachineDriver,
): MachineDriver | null => {
  let leaves: CompiledMachineTable<Step>['leaves'];
  try {
    ({ leaves } = compile(machine, pureDialect));
  } catch (error) {
    if (error instanceof CompileError) return null;
    throw error;
  }
  if ([...leaves.values()].some(({ state }) => state.parent !== machine.root)) return null;

  const driver = {
    kind: 'compiled' as const,
    effects: noEffects,
    start(input: unknown): NodeState {
      const { value, context } = general.start(input);
      driver.effects = general.effects;
      return { value, context };
    },
    step(state: NodeState, event: MachineEvent): NodeState {
      const step = { context: state.context, effects: noEffects };
      const leaf = leaves.get(state.value);
      const value = leaf ? takeStep(leaf, leaf.on.get(event.type), step, event) : state.value;
      const { context, effects } = step;
      driver.effects = effects;
      return value === state.value && context === state.context ? state : { value, context };
    },
  };
  return driver;
};
