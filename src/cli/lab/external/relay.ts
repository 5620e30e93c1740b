/// <reference lib="es2024.sharedmemory" />
import {
  createMailbox,
  type Mailbox,
  openMailbox,
  STATUS,
} from '../../../labs/external/mailbox.ts';
import { SandboxError } from '../../../sandbox/errors.ts';
import { hiddenStateSentence, membersOf, type ProgramMisbehaviour } from './faults.ts';
import { DESCRIBE, Runner, TIME_LIMITS, type TimeLimits } from './runner.ts';

/** A program's first requests are all repeated. After those, one in `SAMPLED` is. Both are prime, to avoid a run's rhythm. */
const ALL_REPEATED = 499;
const SAMPLED = 31;

/** Of the first requests, one in this many also goes to a second process, which has seen fewer. */
const WITNESSED = 3;

const lineOf = (answer: string | ProgramMisbehaviour): string =>
  typeof answer === 'string' ? answer : JSON.stringify({ error: answer });

const SIGNALS = ['SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;

/** Returns a function that repeats some of a program's requests, and resolves with evidence of hidden state or null. */
const repeater = (main: Runner, witness: Runner) => {
  let count = 0;
  // Now and then the witness is replaced, in case both copies have remembered the same thing.
  let renewal = 32;
  return async (request: string, answer: string): Promise<string | null> => {
    count += 1;
    if (count === renewal) {
      witness.reset();
      renewal *= 4;
    }
    const isEarly = count <= ALL_REPEATED;
    const isWitnessed = count % (isEarly ? WITNESSED : SAMPLED) === 0;
    for (const runner of [...(isEarly ? [main] : []), ...(isWitnessed ? [witness] : [])]) {
      const evidence = hiddenStateSentence(request, answer, lineOf(await runner.ask(request)));
      if (evidence !== null) return evidence;
    }
    return null;
  };
};

/** The running copies of a program. */
export interface ProgramCopies {
  readonly mailboxes: readonly Mailbox[];
  /** Resolves with the code that the program sends in its description, or with the empty string. */
  readonly source: () => Promise<string>;
  /** Returns the first evidence of hidden state. After it, every request is refused. */
  readonly hiddenState: () => string | null;
  /** Runs a job on one thread with a new process, and resolves with the program's answers, or null if it hangs. */
  readonly record: (job: () => Promise<unknown>) => Promise<ReadonlyMap<string, string> | null>;
  /** Returns the end of the standard error of the process that failed, or else of the first. */
  readonly errors: () => string;
  /** Ends every process. The exit of this process, or a signal that ends it, does so too. */
  readonly close: () => void;
}

/** Serves grading threads from copies of a command. This is the only code that starts a student's process. */
export const startRelay = (
  command: string,
  threads: number,
  limits: TimeLimits = TIME_LIMITS,
): ProgramCopies => {
  const slots = Array.from({ length: threads }, () => ({
    mailbox: createMailbox(),
    main: new Runner(command, limits),
    witness: new Runner(command, limits),
  }));
  const runners = slots.flatMap(({ main, witness }) => [main, witness]);
  let exchanges: Map<string, string> | null = null;
  let refusal: string | null = null;
  let hiddenState: string | null = null;
  let isClosed = false;

  const serve = async ({ mailbox, main, witness }: (typeof slots)[number]): Promise<void> => {
    const { header, read, write } = openMailbox(mailbox);
    const repeat = repeater(main, witness);
    while (!isClosed) {
      const status = Atomics.load(header, 0);
      if (status !== STATUS.asked) {
        await Atomics.waitAsync(header, 0, status).value;
        continue;
      }
      const request = read();
      try {
        const answer = refusal ?? (await main.ask(request));
        const isRepeated = refusal === null && exchanges === null && typeof answer === 'string';
        const evidence = isRepeated ? await repeat(request, answer) : null;
        hiddenState ??= evidence;
        refusal ??= evidence;
        exchanges?.set(request, lineOf(answer));
        if (refusal === null) write(lineOf(answer), STATUS.answered);
      } catch (error) {
        refusal ??= error instanceof Error ? error.message : String(error);
      }
      if (refusal !== null) write(refusal, STATUS.refused);
    }
  };

  const close = (): void => {
    isClosed = true;
    for (const runner of runners) runner.close();
    for (const { mailbox } of slots) Atomics.notify(openMailbox(mailbox).header, 0);
    process.off('exit', close);
    for (const signal of SIGNALS) process.off(signal, closeAndRaise);
  };
  const closeAndRaise = (signal: NodeJS.Signals): void => {
    close();
    process.kill(process.pid, signal);
  };
  process.on('exit', close);
  for (const signal of SIGNALS) process.on(signal, closeAndRaise);
  for (const slot of slots) void serve(slot);

  return {
    mailboxes: slots.map(({ mailbox }) => mailbox),
    source: async () => {
      try {
        const { source } = membersOf(lineOf((await runners[0]?.ask(DESCRIBE)) ?? ''));
        return typeof source === 'string' ? source : '';
      } catch (error) {
        if (!(error instanceof SandboxError)) throw error;
        refusal = error.message;
        return '';
      }
    },
    hiddenState: () => hiddenState,
    record: async (job) => {
      const recorded = new Map<string, string>();
      for (const runner of runners) runner.reset();
      exchanges = recorded;
      await job().catch((error: unknown) => {
        if (refusal === null) throw error;
      });
      exchanges = null;
      return refusal === null ? recorded : null;
    },
    errors: () =>
      runners.find(({ failedWith }) => failedWith !== '')?.failedWith ?? runners[0]?.errors ?? '',
    close,
  };
};
