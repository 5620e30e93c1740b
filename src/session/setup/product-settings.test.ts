import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { readScenarioFile } from '../../scenario/files/read-file.ts';
import { productSettingsOf } from '../../scenario/real-system-settings.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../../scenario/real-systems.ts';
import { formatParameterAsRealSystem } from './product-settings.ts';
import { settingOptionsOf } from './shown-setup.ts';

it.each(REAL_SYSTEMS)('gives $name its own word for each labelled parameter', async (system) => {
  const protocol = await loadProtocol(system.protocol);
  const settings = Object.entries(productSettingsOf(system.id));
  expect(settings).not.toEqual([]);
  for (const [name, { spell }] of settings) {
    expect(protocol.parameters.map((each) => each.name)).toContain(name);
    if (spell)
      expect(
        formatParameterAsRealSystem(protocol, systemSetupOf(protocol, system.id), name),
      ).toBeTruthy();
  }
});

it.each([
  ['kafka', 4, { acknowledge: 'none' }, 'acks=1'],
  ['kafka', 4, { acknowledge: 'one' }, undefined],
  ['mongodb', 5, { acknowledge: 'one' }, 'w: 2'],
  ['mongodb', 5, { acknowledge: 'all' }, 'w: 5'],
  ['postgresql', 5, { acknowledge: 'majority' }, "synchronous_standby_names='ANY 2 (*)'"],
  ['postgresql', 4, { acknowledge: 'all', failover: 'controller' }, undefined],
  ['redis', 3, { inMemory: false }, 'appendonly yes'],
  ['cassandra', 5, { W: 2, N: 3 }, 'QUORUM'],
  ['cassandra', 5, { W: 2, N: 5 }, 'TWO'],
  ['cassandra', 5, { R: 3, N: 3 }, 'ALL'],
  ['cassandra', 5, { R: 4, N: 5 }, undefined],
])('spells %s on %i servers with %o as %s', async (id, nodes, parameters, spelling) => {
  const protocol = await loadProtocol(REAL_SYSTEMS.find((each) => each.id === id).protocol);
  const scenario = { ...systemSetupOf(protocol, id), nodes, parameters };
  expect(formatParameterAsRealSystem(protocol, scenario, Object.keys(parameters)[0])).toBe(
    spelling,
  );
});

it('offers one way of waiting under a controller', async () => {
  const protocol = await loadProtocol('primary-backup');
  const options = settingOptionsOf(protocol, systemSetupOf(protocol, 'kafka'), {
    id: 'acknowledge',
  });
  expect(options.map(({ value }) => value)).toEqual(['no backup', 'all in-sync replicas']);
});

it.each([
  ['kafka\nwith acks=1, seed 3, min.insync.replicas=3', { acknowledge: 'none', minInSync: 3 }],
  ['mongodb with w: 1', { acknowledge: 'none' }],
  ['redis\nwith appendonly yes', { inMemory: false }],
  [
    'cassandra\nwith replication_factor=5, R = QUORUM, write consistency level ONE',
    { N: 5, R: 3, W: 1 },
  ],
])('reads a story on %j', async (head, parameters) => {
  const text = `# a: A write (ends 3 s)\non ${head}\n1 s c1 put x=1`;
  expect(await readScenarioFile(text, loadProtocol)).toMatchObject({ scenario: { parameters } });
});
