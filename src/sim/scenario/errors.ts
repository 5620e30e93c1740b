import type { Intervention } from './intervention.ts';

/** The category of a scenario error. */
export type ScenarioProblem =
  | 'unknown-node'
  | 'unknown-message'
  | 'unknown-timer'
  | 'unknown-parameter'
  | 'unknown-rule'
  | 'unknown-behaviour'
  | 'unknown-operation'
  | 'wrong-state'
  | 'in-the-past'
  | 'beyond-the-end'
  | 'out-of-range'
  | 'fixed-membership'
  | 'bad-disk'
  /** The run has reached a resource limit. It stops, and earlier events remain available. */
  | 'too-much'
  /** The protocol's code has failed: see `ProtocolError`. */
  | 'protocol-error';

/**
 * A scenario cannot run as written. `path` locates the problem, as in `['parameters', 'batchSize']`;
 * `entry` is its index in the script, or null; `remedy` suggests a fix.
 */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
  readonly problem: ScenarioProblem;
  readonly path: readonly (string | number)[];
  readonly entry: number | null;
  readonly intervention: Intervention | null;
  readonly what: string;
  readonly remedy: string;

  constructor(details: {
    readonly problem: ScenarioProblem;
    readonly what: string;
    readonly remedy: string;
    readonly path?: readonly (string | number)[];
    readonly entry?: number | null;
    readonly intervention?: Intervention | null;
  }) {
    const place =
      details.entry == null
        ? ''
        : `Script entry ${details.entry + 1}${details.intervention ? ` (${details.intervention.kind})` : ''}: `;
    super(`${place}${details.what} ${details.remedy}`);
    this.problem = details.problem;
    this.entry = details.entry ?? null;
    this.path = details.path ?? (this.entry === null ? [] : ['script', this.entry]);
    this.intervention = details.intervention ?? null;
    this.what = details.what;
    this.remedy = details.remedy;
  }
}

/** Returns what a function computes, or undefined if it meets a scenario that cannot run. */
export const unlessRefused = <Result>(attempt: () => Result): Result | undefined => {
  try {
    return attempt();
  } catch (error) {
    if (error instanceof ScenarioError) return undefined;
    throw error;
  }
};

/**
 * An internal invariant of the engine or a protocol is violated. This is a bug, never bad input.
 */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** The servers have exceeded their protocol's `maxEventsPerSecond`. */
export class FloodError extends InvariantError {}

/** Throws an `InvariantError` unless the condition holds. */
export function invariant(condition: unknown, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}

/** A position in the user's source code. Lines and columns count from 1. */
export interface SourceLocation {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A mistake in a user's definition, which has no stack frame to show where it is. */
export interface Mistake {
  readonly message: string;
  /** The keys that lead to it in the source, the wrong word last. */
  readonly keys?: readonly string[];
  readonly location?: SourceLocation | null;
}

/** Returns the `location` that a loader has attached to an exception, or to the one that it wraps. */
export const locationOf = (error: unknown): SourceLocation | null => {
  const thrown = error instanceof InvariantError ? (error.cause ?? error) : error;
  const { file, line, column = 1 }: Partial<SourceLocation> = Object(thrown).location ?? {};
  return typeof file === 'string' && typeof line === 'number' ? { file, line, column } : null;
};

const MAX_QUOTED_LINES = 5;

/** Quotes the end of the `consoleLines` that a loader has attached to an exception. */
const formatConsoleLines = (error: unknown): string => {
  const { consoleLines }: { consoleLines?: unknown } = Object(error);
  if (!Array.isArray(consoleLines) || consoleLines.length === 0) return '';
  const quoted = consoleLines.slice(-MAX_QUOTED_LINES).map((line) => `"${line}"`);
  return ` It had just logged ${quoted.join(', ')}.`;
};

/** A node's handler or a property has thrown, or has asked for something impossible. `cause` is the original error. */
export class ProtocolError extends ScenarioError {
  readonly node: string;
  /** The message type, the timer name, or `start`. */
  readonly event: string;
  readonly atMicros: number;
  /** Where the user's code threw, or null if that is unknown. */
  readonly location: SourceLocation | null;

  constructor(
    node: string,
    event: { readonly type: string; readonly from?: string },
    atMicros: number,
    cause: unknown,
    failure = `${node} failed while handling "${event.type}"${event.from === undefined ? '' : ` from ${event.from}`}`,
    remedy = 'The run stops before this event.',
  ) {
    const reason = cause instanceof InvariantError ? cause.message : String(cause);
    const origin = locationOf(cause);
    const source = origin === null ? '' : ` (${origin.file}:${origin.line})`;
    super({
      problem: 'protocol-error',
      what: `${failure} at ${atMicros / 1_000_000} s${source}: ${reason.replace(/[^.?]$/, '$&.')}${formatConsoleLines(cause)}`,
      remedy,
    });
    this.node = node;
    this.event = event.type;
    this.atMicros = atMicros;
    this.location = origin;
    this.cause = cause;
  }
}

/** Whether an error ends a run early but leaves everything before it usable. */
export const endsRunEarly = ({ problem }: ScenarioError): boolean =>
  problem === 'too-much' || problem === 'protocol-error';
