// Notes and lectures cite a story by its plain address. Add rows, and never edit one: a new run gets a new ID.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { generatedFileOf } from '../../protocols/testing/every-folder/selected.ts';
import { differenceBetween } from '../links/difference.ts';
import { decodeLink } from '../links/link.ts';
import { resolveLink } from '../links/resolve-link.ts';
import { parseScenario } from '../schema/schema.ts';
import { endFingerprint } from './fingerprints.ts';
import released from './released-runs.json' with { type: 'json' };

/** The stories whose runs a correction of the engine has changed. Its revision 1 still gives the released run. */
const CORRECTED_BY_ENGINE = ['chandra-toueg/first-visit'];

const open = (address) => resolveLink(decodeLink(`#/${address}`), loadProtocol);

it.each(Object.entries(released))('opens the released run at %s', async (address, pin) => {
  const [checksum, revision, fingerprint] = pin.split(' ');
  const { protocol, scenario } = await open(address);
  const parsed = parseScenario(scenario).scenario;
  expect(differenceBetween(parsed, parsed).of).toBe(checksum);
  // Only a new revision of the protocol may change what the same scenario does.
  if ((protocol.revision ?? 1) > Number(revision)) return;
  if (CORRECTED_BY_ENGINE.includes(address))
    return expect(endFingerprint(protocol, { ...scenario, engineRevision: 1 })).toBe(fingerprint);
  // A shared test compares these pins with the runs, but a command can rewrite them.
  const { stories } = JSON.parse(readFileSync(generatedFileOf(protocol, 'pins.json'), 'utf8'));
  expect(stories[scenario.story]).toBe(fingerprint);
});

it('keeps the shopping cart of 1.0.0, and names it at the end of the story that replaced it', async () => {
  const { protocol, scenario } = await open('dynamo/cart-in-letters');
  expect(endFingerprint(protocol, scenario)).toBe('81be8204d25188e0');
  const successor = await open('dynamo/removed-item-returns');
  expect(successor.scenario.afterwards).toContain(`“${scenario.title}”`);
});
