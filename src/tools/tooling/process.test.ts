import { describe, expect, it } from 'vitest';
import { describeFailure, ToolingError } from './process.mjs';

/** Creates an error like those of Node's built-in modules. */
const failure = (code: string, message = code): Error =>
  Object.assign(new Error(message), { code });

describe('the message for a failure', () => {
  it('is a sentence if the user can fix it', () => {
    expect(describeFailure(new ToolingError('The build failed.'))).toBe('The build failed.');
    expect(describeFailure(failure('ENOSPC'))).toMatch(/^The disk is full\./);
    expect(describeFailure(failure('EROFS'))).toMatch(/^This folder cannot be written to\./);
  });

  it('names an unknown option', () => {
    const message =
      "Unknown option '--prot'. To specify a positional argument starting with a '-', place it at the end.";
    expect(describeFailure(failure('ERR_PARSE_ARGS_UNKNOWN_OPTION', message))).toBe(
      "Unknown option '--prot'.",
    );
  });

  it('is left to the stack trace for a bug', () => {
    expect(describeFailure(new TypeError('x is not a function'))).toBeUndefined();
  });
});
