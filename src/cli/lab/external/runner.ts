import { MAX_LINE_BYTES } from '../../../labs/external/mailbox.ts';
import { strayOutput } from '../../../labs/external/program.ts';
import { SandboxError } from '../../../sandbox/errors.ts';
import { LIMITS } from '../../../sandbox/limits.ts';
import { type Child, startChild } from './child.ts';
import { crashFault, hangSentence, membersOf, type ProgramMisbehaviour } from './faults.ts';

/** The time that a program has for its first answer, which can include compiling, and for each later one. */
export interface TimeLimits {
  readonly startMillis: number;
  readonly stepMillis: number;
}

export const TIME_LIMITS: TimeLimits = { startMillis: 20_000, stepMillis: LIMITS.stepMillis };

/** The first request that a process gets. */
export const DESCRIBE = '{"kind":"describe"}';

/** Tells a JSON object from stray output, without the cost of parsing it. */
const ANSWER = /^\s*\{\s*(?:".*)?\}\s*$/s;

/** Runs one copy of a program, starting it when it is first needed and again after a fault. */
export class Runner {
  /** The standard error of the latest process that failed. */
  failedWith = '';
  readonly #command: string;
  readonly #limits: TimeLimits;
  #child: Child | null = null;
  #isClosed = false;

  constructor(command: string, limits: TimeLimits) {
    this.#command = command;
    this.#limits = limits;
  }

  /** The end of the running process's standard error. */
  get errors(): string {
    return this.#child?.errors() ?? '';
  }

  /** Resolves with the answer to a request, or with what the program did instead. Rejects with a SandboxError if it hangs. */
  async ask(request: string): Promise<string | ProgramMisbehaviour> {
    if (this.#isClosed) throw new SandboxError('Grading has ended.');
    const isNew = this.#child === null;
    this.#child ??= startChild(this.#command);
    const child = this.#child;
    try {
      const answer =
        (isNew ? await this.#greet(child) : null) ?? (await this.#exchange(child, request));
      if (typeof answer !== 'string') this.#discard();
      return answer;
    } catch (error) {
      this.#discard();
      throw error;
    }
  }

  /** Ends the process and forgets its errors. The next request starts another. */
  reset(): void {
    this.#discard();
    this.failedWith = '';
  }

  /** Ends the process for good. */
  close(): void {
    this.#isClosed = true;
    this.#child?.kill();
  }

  #discard(): void {
    this.failedWith = this.errors;
    this.#child?.kill();
    this.#child = null;
  }

  async #nextLine(
    child: Child,
    request: string,
    limitMillis: number,
  ): Promise<string | ProgramMisbehaviour> {
    const event = await child.next(limitMillis);
    if (event.kind === 'line') return event.text;
    if (event.kind === 'exit') return crashFault(event.how, request, child.errors());
    throw new SandboxError(hangSentence(request, limitMillis, child.unfinishedLine()));
  }

  /** A Python file's top-level `print` can run before the runtime can capture it, so that is tolerated. */
  async #greet(child: Child): Promise<ProgramMisbehaviour | null> {
    const { startMillis, stepMillis } = this.#limits;
    const deadline = performance.now() + startMillis + stepMillis;
    child.write(DESCRIBE);
    let stray: ProgramMisbehaviour | null = null;
    while (performance.now() < deadline) {
      const line = await this.#nextLine(child, DESCRIBE, startMillis).catch((error: unknown) => {
        if (stray === null) throw error;
        return stray;
      });
      if (typeof line !== 'string') return child.errors() === '' ? (stray ?? line) : line;
      if (membersOf(line)['language'] === 'python') return null;
      if (ANSWER.test(line) && line !== '{}') break;
      stray ??= { message: strayOutput(line) };
    }
    return stray;
  }

  async #exchange(child: Child, request: string): Promise<string | ProgramMisbehaviour> {
    const early = child.takeLine();
    if (early !== undefined) return { message: strayOutput(early) };
    child.write(request);
    const line = await this.#nextLine(child, request, this.#limits.stepMillis);
    if (typeof line !== 'string') return line;
    if (Buffer.byteLength(line) > MAX_LINE_BYTES)
      return { message: 'The program printed a line that is longer than 2 MiB.' };
    const stray = ANSWER.test(line) ? child.takeLine() : line;
    return stray === undefined ? line : { message: strayOutput(stray) };
  }
}
