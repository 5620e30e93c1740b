import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { differenceBetween } from '../links/difference.ts';
import { decodeLink } from '../links/link.ts';
import { packText } from '../links/pack-text.ts';
import { resolveLink } from '../links/resolve-link.ts';
import released from './released-stories.json' with { type: 'json' };

/** Loads a protocol with all text of its library replaced. */
const loadReworded: typeof loadProtocol = async (id) => {
  const protocol = await loadProtocol(id);
  const text = { title: 'New', captions: [{ atMicros: 0, text: 'New.' }], afterwards: 'New.' };
  return (
    protocol && {
      ...protocol,
      scenarios: protocol.scenarios.map((entry) => ({
        ...entry,
        scenario: { ...entry.scenario, ...text },
      })),
    }
  );
};

const step = { atMicros: 0, intervention: { kind: 'heal' } };
const edited = { title: 'Mine', captions: [{ atMicros: 1, text: 'My caption.' }] };

// Each row has a story's address, the link version, the checksum in its links, and that of its run.
// Never edit a row.
it.each(released)('opens released difference links to %s', async (row) => {
  const [address, version, of, runChecksum] = row.split(' ');
  // An earlier revision would add its former parameters to the story that is compared.
  const { formerParameters, revision } = await loadProtocol(address.split('/')[0]);
  const query = formerParameters ? `?r=${revision}` : '';
  for (const load of [loadProtocol, loadReworded]) {
    for (const set of [{}, edited]) {
      const payload = packText(JSON.stringify({ of, set, script: [0, 0, [step]] }));
      const link = await resolveLink(
        decodeLink(`#/${address}/${version}/${payload}${query}`),
        load,
      );
      if (link.kind !== 'scenario') throw new Error(JSON.stringify(link));
      const { revision: _revision, ...scenario } = link.scenario;
      expect(scenario).toMatchObject(set);
      expect(scenario.script[0]).toEqual(step);
      const base = { ...scenario, script: scenario.script.slice(1) };
      expect(differenceBetween(base, base).of).toBe(runChecksum);
    }
  }
});

it.each(released)('gives a link to %s without a revision the rules of its release', async (row) => {
  const [address, version, of] = row.split(' ');
  const payload = packText(JSON.stringify({ of, set: edited, script: [0, 0, [step]] }));
  const open = async (query) =>
    (await resolveLink(decodeLink(`#/${address}/${version}/${payload}${query}`), loadProtocol))
      .scenario;
  const { formerParameters, formerScope, revision = 1 } = await loadProtocol(address.split('/')[0]);
  const [former, current] = [await open(''), await open(`?r=${revision}`)];
  expect(former.script).toEqual(current.script);
  const needed = formerScope?.affects(current) === false ? {} : formerParameters?.[1];
  expect(former.parameters ?? {}).toEqual({ ...needed, ...current.parameters });
});
