/* Loads the short machines as the command would, with or without a change. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadCustomProtocols } from '../../cli/custom/load.ts';
import { temporaryFolder } from '../../cli/testing/temporary-folder.ts';
import { attempt } from '../../hunt/attempt.ts';
import { boundsFor } from '../../hunt/bounds.ts';
import { GUARANTEED, type TargetHit } from '../../hunt/target.ts';
import { scenarioOf } from '../../protocols/testing/scenario-runs.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

const FOLDER = 'src/examples/machines';

/** The names of the short machines, such as `paxos`. */
export const MACHINES: readonly string[] = readdirSync(FOLDER).map((file) =>
  file.replace(/\.ts$/, ''),
);

/** Returns a short machine's source. */
export const sourceOf = (name: string): string => readFileSync(join(FOLDER, `${name}.ts`), 'utf8');

/** Loads a short machine, after replacing a text that must occur in it exactly once. */
export const loadMachine = async (
  name: string,
  change?: readonly [from: string, to: string],
): Promise<Protocol> => {
  const source = sourceOf(name);
  if (change && source.split(change[0]).length !== 2)
    throw new Error(`${name}.ts must contain ${change[0]} exactly once.`);
  const folder = temporaryFolder({ 'file.ts': change ? source.replace(...change) : source });
  const [protocol] = (await loadCustomProtocols([join(folder, 'file.ts')]))?.protocols ?? [];
  if (protocol === undefined) throw new Error(`${name}.ts exports no protocol.`);
  return protocol;
};

/** Searches random runs for a violated guarantee. Returns the first, with its seed, or null. */
export const huntGuarantees = (
  protocol: Protocol,
  runs: number,
  firstSeed = 1,
): (TargetHit & { readonly seed: number }) | null => {
  const scenario = scenarioOf(protocol, 'playground');
  const target = { kind: 'guaranteed', id: GUARANTEED } as const;
  const plan = { protocol, scenario, target, bounds: boundsFor(protocol, scenario) };
  for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
    const { found } = attempt(plan, seed);
    if (found !== null) return { ...found.sighting, seed };
  }
  return null;
};
