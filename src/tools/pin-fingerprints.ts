import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { parseProtocolIds } from '../cli/script-arguments.ts';
import { exitOnOutputError } from '../cli/standard-output.ts';
import { loadProtocol } from '../protocols/index.ts';
import type { PinnedProtocol } from '../scenario/pins/fingerprints.ts';
import { type Pins, pinsOf } from '../scenario/pins/verdicts.ts';

/** Returns every pin as text, under a name such as `raft/figure-8 (verdicts)`. */
const flatten = (id: string, pins: Partial<Pins>): ReadonlyMap<string, string> => {
  const entries = (
    { stories = {}, withoutRule = {} }: Partial<PinnedProtocol<unknown>>,
    suffix: string,
  ) => [
    ...Object.entries(stories).map(
      ([story, pin]) => [`${id}/${story}${suffix}`, JSON.stringify(pin)] as const,
    ),
    ...Object.entries(withoutRule).map(
      ([rule, pin]) => [`${id} without ${rule}${suffix}`, JSON.stringify(pin)] as const,
    ),
  ];
  return new Map([...entries(pins, ''), ...entries(pins.verdicts ?? {}, ' (verdicts)')]);
};

/** Rewrites one protocol's pins and returns a line for each difference. */
const repin = async (id: string): Promise<readonly string[]> => {
  const protocol = await loadProtocol(id);
  if (protocol === null) return [];
  const file = new URL(`../protocols/${id}/pins.json`, import.meta.url);
  const before = flatten(id, existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {});
  const pins = pinsOf(protocol);
  writeFileSync(file, `${JSON.stringify(pins, null, 2)}\n`);
  const after = flatten(id, pins);
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((name) => {
    if (before.get(name) === after.get(name)) return [];
    if (!before.has(name)) return `new      ${name}`;
    return `${after.has(name) ? 'changed ' : 'gone    '} ${name}`;
  });
};

exitOnOutputError();
const ids = parseProtocolIds(
  'pin-fingerprints',
  "Writes the fingerprints and verdicts of each protocol's stories to its pins.json and lists the changes.",
);
for (const id of ids) {
  const changes = await repin(id);
  process.stdout.write(`${changes.length === 0 ? `same     ${id}` : changes.join('\n')}\n`);
}
