import { runInThisContext } from 'node:vm';
import { registerBundle } from '../../sandbox/native/register.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

const FILENAME = 'custom-protocols';

/** Runs compiled protocols and registers them on this thread. */
export const evaluateBundle = (code: string): readonly Protocol[] =>
  registerBundle(runInThisContext(code, { filename: FILENAME }), FILENAME);
