/* The checked states of the servers in a sandbox. A state is built from the one before it, so it is not read again as a whole. */
import type { AnyStateMachine } from 'xstate';
import { isSameValue } from '../../sim/data/same-value.ts';
import { CodeError } from '../errors.ts';
import { LIMITS } from '../limits.ts';
import { encode } from './codec.ts';
import type { Connection } from './connection.ts';
import { STATE_TOO_LARGE } from './limit-errors.ts';
import { MACHINE_LIMITS } from './limits.ts';
import { TextCache } from './text-cache.ts';

const CACHED_CHARACTERS = 4_000_000;

const isStateOf = (chart: AnyStateMachine, value: unknown): boolean => {
  try {
    return isSameValue(chart.resolveState({ value: value as never, context: {} }).value, value);
  } catch {
    return false;
  }
};

/** Builds and checks the twins of the page's states. */
export class RemoteStates {
  readonly #connection: Connection;
  readonly #roles: readonly string[];
  readonly #chart: AnyStateMachine | undefined;
  /** The encodings of the state values that have been found in the chart. */
  readonly #knownValues = new Set(['null']);
  /** One twin for each content, so that a step from an equal state is found in the cache. */
  readonly #byContent = new TextCache<object>(CACHED_CHARACTERS);
  /** An upper bound on the length of each twin's encoding. */
  readonly #maxCharacters = new WeakMap<object, number>();

  constructor(connection: Connection, roles: readonly string[], chart?: AnyStateMachine) {
    this.#connection = connection;
    this.#roles = roles;
    this.#chart = chart;
  }

  /** Returns a state's twin. A state that the page itself has changed gets a new one. */
  twinOf(state: object): object {
    const { objects, twins } = this.#connection;
    const known = twins.get(state);
    if (known !== undefined) return known;
    const twin = this.#intern(objects.adopt({ ...state }));
    twins.set(state, twin);
    return twin;
  }

  /**
   * Returns the twin of the state in which some fields have changed. The sandbox keeps it under `id`.
   * @throws CodeError if the page cannot use that state
   */
  next(
    before: object | null,
    fields: Readonly<Record<string, unknown>>,
    id: number,
    replyCharacters: number,
    input: object,
  ): object {
    const { objects } = this.#connection;
    if (before === null || 'role' in fields) {
      const { role } = fields;
      this.requireRole(typeof role === 'string' ? role : '');
    }
    if ('stateValue' in fields) this.#requireStateValue(fields['stateValue']);
    const { size, value: state } = objects.reviseState(before, fields, id);
    // What the state has gained is in the reply, unless that refers to an object of the input.
    const grown = ((before && this.#maxCharacters.get(before)) ?? Infinity) + replyCharacters;
    const isBounded = grown <= LIMITS.stateCharacters && !objects.holdsShared(input);
    const characters = isBounded ? grown : encode(state).length;
    if (characters > LIMITS.stateCharacters) throw new CodeError(STATE_TOO_LARGE);
    // Reading a whole state must not cost much more than reading the reply did.
    const twin = size <= replyCharacters ? this.#intern(state) : state;
    this.#maxCharacters.set(twin, characters);
    return twin;
  }

  /** Throws unless the chart has a role. */
  requireRole(role: string | null): void {
    if (role === null || this.#roles.includes(role)) return;
    const name = role.slice(0, MACHINE_LIMITS.nameCharacters);
    throw new CodeError(`The server is in the state "${name}", which its chart does not have.`);
  }

  #requireStateValue(value: unknown): void {
    const text = encode(value ?? null);
    if (!this.#knownValues.has(text) && !(this.#chart && isStateOf(this.#chart, value)))
      throw new CodeError('The field "stateValue" is reserved for the active states of a machine.');
    this.#knownValues.add(text);
  }

  #intern(state: object): object {
    const key = this.#connection.objects.keyOf(state);
    return this.#byContent.get(key) ?? this.#byContent.set(key, state);
  }
}
