import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { productSettingsOf } from '../../scenario/real-system-settings.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../../scenario/real-systems.ts';
import { spellParameter } from './product-settings.ts';

it.each(REAL_SYSTEMS)('gives $name its own word for each labelled parameter', async (system) => {
  const protocol = await loadProtocol(system.protocol);
  const settings = Object.entries(productSettingsOf(system.id));
  expect(settings).not.toEqual([]);
  for (const [name, { spell }] of settings) {
    expect(protocol.parameters.map((each) => each.name)).toContain(name);
    if (spell)
      expect(spellParameter(protocol, systemSetupOf(protocol, system.id), name)).toBeTruthy();
  }
});

it.each([
  ['kafka', 4, { acknowledge: 'none' }, 'acks=1'],
  ['kafka', 4, { acknowledge: 'one' }, undefined],
  ['mongodb', 5, { acknowledge: 'one' }, 'w: 2'],
  ['mongodb', 5, { acknowledge: 'all' }, 'w: 5'],
  ['postgresql', 5, { acknowledge: 'majority' }, "synchronous_standby_names='ANY 2 (*)'"],
  ['cassandra', 5, { W: 2, N: 3 }, 'QUORUM'],
  ['cassandra', 5, { W: 2, N: 5 }, 'TWO'],
  ['cassandra', 5, { R: 3, N: 3 }, 'ALL'],
  ['cassandra', 5, { R: 4, N: 5 }, undefined],
])('spells %s on %i servers with %o as %s', async (id, nodes, parameters, spelling) => {
  const protocol = await loadProtocol(REAL_SYSTEMS.find((each) => each.id === id).protocol);
  const scenario = { ...systemSetupOf(protocol, id), nodes, parameters };
  expect(spellParameter(protocol, scenario, Object.keys(parameters)[0])).toBe(spelling);
});
