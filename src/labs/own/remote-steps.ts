/* The page's side of a server's steps. A step is a pure function, so it is taken only once for each state and event. */
import type { AnyStateMachine } from 'xstate';
import type { Interpreter } from '../../kit/node/interpreter.ts';
import type { StepResult } from '../../kit/node/step-context.ts';
import type { AnyState, NodeTypes, StartInput } from '../../kit/node/types.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { AnyEffect } from '../../sim/machine/effect.ts';
import type { EventBase, PeersChanged } from '../../sim/machine/wire.ts';
import { CodeError } from '../sandbox/errors.ts';
import { LIMITS } from '../sandbox/limits.ts';
import { Encoded, encode } from './codec.ts';
import type { Connection } from './connection.ts';
import { STATE_TOO_LARGE } from './limit-errors.ts';
import { stateSchema, stateTextSchema, stepSchema } from './schema/replies.ts';
import { TextCache } from './text-cache.ts';

const CACHED_CHARACTERS = 8_000_000;

/** An event's own `now` and `random` are not documented, and their use cannot be tracked as that of `node` is. */
const MAY_READ_EVENT = /^(?!\s*(?:\/\/|\/?\*)).*(?<!node\.)\b(?:now|random)\b/m;

/** The checked result of a step. */
interface Outcome {
  /** The new state's encoding and the fields that changed, unless none did. */
  readonly change: { readonly text: string; readonly fields: object } | null;
  readonly effects: readonly AnyEffect[];
  readonly target: string | null;
}

/** The page tells notes and messages apart by identity, so each step gets its own. */
const copyEffects = (effects: readonly AnyEffect[]): readonly AnyEffect[] => {
  const copies = new Map<object, never>();
  return effects.map((effect) => {
    if (effect.kind !== 'send') return { ...effect };
    const message = copies.get(effect.message) ?? ({ ...effect.message } as never);
    copies.set(effect.message, message);
    return { ...effect, message };
  });
};

const isStateOf = (chart: AnyStateMachine, value: unknown): boolean => {
  try {
    return isSameValue(chart.resolveState({ value: value as never, context: {} }).value, value);
  } catch {
    return false;
  }
};

/** Runs a definition's servers in the sandbox. */
export class RemoteSteps {
  readonly #connection: Connection;
  readonly #roles: readonly string[];
  readonly #chart: AnyStateMachine | undefined;
  readonly #outcomes = new TextCache<Outcome>(CACHED_CHARACTERS);
  /** The encodings of the state values that have been found in the chart. */
  readonly #knownValues = new Set(['null']);
  readonly #tracksTime: boolean;

  constructor(connection: Connection, roles: readonly string[], chart?: AnyStateMachine) {
    this.#connection = connection;
    this.#roles = roles;
    this.#chart = chart;
    this.#tracksTime = !MAY_READ_EVENT.test(connection.source);
  }

  /** Returns a starting server's state. */
  readonly initialState = (input: StartInput<NodeTypes>): AnyState => {
    const connection = this.#connection;
    const { durable: _, startEvent: _event, ...self } = input;
    const reply = connection.send(['initialState', input]);
    const text = connection.read(reply, stateTextSchema, 'The initial state');
    const state = { ...this.#readState(text), self };
    connection.stateTexts.set(state, text);
    return state;
  };

  /** Returns an interpreter with the chart of `local`. A traced one reports guards and actions as notes. */
  interpreter(local: Interpreter, isTraced: boolean): Interpreter {
    const transitionsOf = (role: string, on: ReadonlyMap<string, object>) =>
      [...on].map(([type, transition]) => {
        const kind = JSON.stringify([role, type, isTraced]);
        const step = (state: AnyState, event: EventBase): StepResult => {
          const result = this.#step('step', state, event, kind, [role, type, isTraced]);
          if (type !== 'peersChanged') return result;
          const self = { ...state.self, peers: (event as PeersChanged).peers };
          return { ...result, state: { ...result.state, self } };
        };
        return [type, { ...transition, step } as never] as const;
      });
    return {
      initial: local.initial,
      initialState: this.initialState,
      start: (state, event = { now: 0, random: 0 }) => this.#step('start', state, event, '', []),
      chart: new Map(
        [...local.chart].map(([role, on]) => [role, new Map(transitionsOf(role, on))]),
      ),
    };
  }

  #requireRole(role: string | null): void {
    if (role !== null && !this.#roles.includes(role))
      throw new CodeError(`The server is in the state "${role}", which its chart does not have.`);
  }

  #readState(text: string): AnyState {
    if (text.length > LIMITS.stateCharacters) throw new CodeError(STATE_TOO_LARGE);
    const state = this.#connection.read(text, stateSchema, 'The server’s state') as AnyState;
    this.#requireRole(state.role);
    const value = encode(state['stateValue'] ?? null);
    if (
      !this.#knownValues.has(value) &&
      !(this.#chart && isStateOf(this.#chart, state['stateValue']))
    )
      throw new CodeError('The field "stateValue" is reserved for the active states of a machine.');
    this.#knownValues.add(value);
    return state;
  }

  #step(
    name: string,
    before: AnyState,
    event: EventBase,
    kind: string,
    rest: readonly unknown[],
  ): StepResult {
    const { stateTexts } = this.#connection;
    const text = stateTexts.get(before) ?? encode(before);
    const { now, random, ...content } = event;
    const key = `${kind}${text}${encode(content)}`;
    const timedKey = `${now} ${random}${key}`;
    let outcome = this.#outcomes.get(key) ?? this.#outcomes.get(timedKey);
    if (outcome === undefined) {
      const reply = this.#connection.send([name, new Encoded(text), event, ...rest]);
      const { isTimeless, ...read } = this.#readOutcome(reply);
      // A step may also pass on its whole event.
      const isShared = isTimeless && this.#tracksTime && !reply.includes('random');
      outcome = this.#outcomes.set(isShared ? key : timedKey, read, reply.length);
    }
    const { change, effects, target } = outcome;
    const state = change === null ? before : { ...before, ...change.fields };
    stateTexts.set(state, change?.text ?? text);
    return { state, effects: copyEffects(effects), target };
  }

  #readOutcome(reply: string): Outcome & { readonly isTimeless: boolean } {
    const { changed, state: text, ...rest } = this.#connection.read(reply, stepSchema, 'The step');
    this.#requireRole(rest.target);
    if (text === null) return { ...rest, change: null };
    // The other fields keep their identity, and a server cannot change who it is.
    const names = new Set(changed);
    const entries = Object.entries(this.#readState(text));
    const fields = entries.filter(([name]) => name !== 'self' && names.has(name));
    return { ...rest, change: { text, fields: Object.fromEntries(fields) } };
  }
}
