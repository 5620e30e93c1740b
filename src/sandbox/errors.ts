import { InvariantError } from '../sim/scenario/errors.ts';

/** A position in sandboxed code. Lines and columns count from 1. */
export interface CodeLocation {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A mistake in sandboxed code. It happens on every machine, so it counts against the code. */
export class CodeError extends InvariantError {
  readonly location: CodeLocation | null;
  /** The console output of the step before it failed. */
  readonly output: readonly string[];

  constructor(
    message: string,
    location: CodeLocation | null = null,
    output: readonly string[] = [],
  ) {
    super(message);
    this.location = location;
    this.output = output;
  }
}

/** The text is not a program: it is too long, has a syntax error or imports something else. */
export class CompileError extends CodeError {}

/** The sandbox gave up for a reason that depends on the machine, so the code cannot be graded. */
export class SandboxError extends InvariantError {}
