/* Runs one file as `--protocol` does and as a link does. */
import { join } from 'node:path';
import { loadCustomProtocols } from '../../../cli/custom/load.ts';
import { temporaryFolder } from '../../../cli/testing/temporary-folder.ts';
import { freePlayOf } from '../../../protocols/free-play.ts';
import { loadSource } from '../../../sandbox/protocol/register.ts';
import { milliseconds } from '../../../sim/data/time.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { Run } from '../../../sim/run/run.ts';
import { locationOf } from '../../../sim/scenario/errors.ts';

/** Loads `file.ts`, which may import the other files, as the command does. */
export const loadNatively = async (
  source: string,
  others: Readonly<Record<string, string>> = {},
): Promise<Protocol> => {
  const folder = temporaryFolder({ ...others, 'file.ts': source });
  const loaded = await loadCustomProtocols([join(folder, 'file.ts')]);
  return loaded?.protocols[0] as Protocol;
};

/** The two ways to load a file, by name. */
export const LOADERS = [
  ['the command', (source: string) => loadNatively(source)],
  ['the sandbox', loadSource],
] as const;

/** Runs a protocol's free play for 350 ms. */
export const play = (protocol: Protocol, seed = 1): Run => {
  const run = Run.start(protocol, { ...freePlayOf(protocol).scenario, seed });
  run.advanceTo(milliseconds(350));
  return run;
};

/** Returns the servers' variables. */
export const statesOf = (run: Run): readonly unknown[] =>
  ['n1', 'n2', 'n3'].map((id) => run.world.node(id as never).state.context);

/** Returns the error with which loading or playing ends, and its line, or null if there is none. */
export const failureOf = (
  loading: Promise<Protocol>,
): Promise<{ readonly message: string; readonly line: number } | null> =>
  loading.then(play).then(
    () => null,
    (error: Error) => ({
      message: error.message,
      line: locationOf(error)?.line ?? Number(/\.ts:(\d+)/.exec(error.message)?.[1]),
    }),
  );
