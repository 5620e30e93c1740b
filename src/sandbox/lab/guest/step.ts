import { formatInteger } from '../../../kit/presentation/words.ts';
import { LIMITS } from '../../limits.ts';
import type { GuestError } from '../wire.ts';
import { encode } from './json.ts';

/** The functions of the page or command that the sandbox can call. */
export interface Host {
  readonly random: () => number;
  /** Whether the step has used up its real time. */
  readonly isOverdue: () => boolean;
  /** Runs a student's function for a lab file's own server. Returns JSON, or nothing if the caller is a student. */
  readonly call: (name: string, args: string) => string | undefined;
}

/** What the running step has done so far. `begin` empties it. */
export interface StepRecord {
  /** The limit that the step has exceeded. */
  stopped: GuestError | undefined;
  /** The JSON of each call on `node`, as in `["broadcast",{"type":"ping"}]`. */
  effects: string[];
  /** The lines that `console.log` printed. */
  output: string[];
  /** The numbers of the lines that ran, if the program traces. */
  lines: Set<number> | undefined;
  /** The line of the last `return` with a value. */
  returnLine: number | null;
  /** The indices of the state's fields that the step read, in order. */
  reads: number[];
  /** Whether the result depends only on those fields, and not on the clock, chance or the host. */
  isRepeatable: boolean;
  /** The states that the handler lists as its next ones, or null in an `enter` function. */
  targets: object | null;
}

/** The record of the running step, and the functions that keep the step within its limits. */
export interface Step {
  readonly record: StepRecord;
  readonly begin: () => void;
  /** Counts a loop iteration or call. The compiler inserts it, as it does `ran` and `returned`. */
  readonly tick: (line?: number) => void;
  readonly ran: (line: number) => void;
  readonly returned: (line: number, value: unknown) => unknown;
  /** Records a call on `node`, as its name and arguments. */
  readonly emit: (...effect: unknown[]) => void;
}

const emptyRecord = (): StepRecord => ({
  stopped: undefined,
  effects: [],
  output: [],
  lines: undefined,
  returnLine: null,
  reads: [],
  isRepeatable: true,
  targets: null,
});

const TOO_MANY_TICKS = `This step does not end: it made ${formatInteger(LIMITS.stepTicks)} loop iterations and calls.`;
const TOO_MANY_EFFECTS = `This step floods the network: it has more than ${LIMITS.stepEffects} messages, timers and replies.`;
const EFFECTS_TOO_LARGE = `The messages of this step are too large: their JSON exceeds ${formatInteger(LIMITS.effectCharacters)} characters.`;

/** Creates the one `Step` of a sandbox, which every call reuses. */
export const createStep = (isOverdue: Host['isOverdue']): Step => {
  const record = emptyRecord();
  let ticks = 0;
  let effectCharacters = 0;

  // Once stopped, every tick throws again, so that catching the error does not help.
  const stop = (message: string, line?: number): never => {
    record.stopped ??= {
      message,
      stack: String(new Error().stack),
      ...(line === undefined ? {} : { line }),
    };
    ticks = -1;
    throw new Error(record.stopped.message);
  };

  return {
    record,
    begin: () => {
      Object.assign(record, emptyRecord());
      ticks = LIMITS.stepTicks;
      effectCharacters = 0;
    },
    tick: (line) => {
      if ((--ticks & 255) !== 0 && ticks > 0) return;
      if (ticks <= 0) stop(TOO_MANY_TICKS, line);
      if (isOverdue()) stop('This step is too slow.', line);
    },
    ran: (line) => {
      record.lines ??= new Set();
      record.lines.add(line);
    },
    returned: (line, value) => {
      record.returnLine = line;
      return value;
    },
    emit: (...effect) => {
      const json = encode(effect);
      effectCharacters += json.length;
      if (record.effects.push(json) > LIMITS.stepEffects) stop(TOO_MANY_EFFECTS);
      if (effectCharacters > LIMITS.effectCharacters) stop(EFFECTS_TOO_LARGE);
    },
  };
};
