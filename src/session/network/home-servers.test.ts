import { expect, it } from 'vitest';
import { clientHomeServers } from './home-servers.ts';

const servers = ['n1', 'n2', 'n3'];

it('is a client’s preferred server, or else the next in turn', () => {
  const homes = clientHomeServers({ clients: [{ prefers: 'n3' }, {}], script: [] }, servers);
  expect([...homes.values()]).toEqual(['n3', 'n2']);
});

it('is in the client’s region', () => {
  const names = [
    { name: 'eu', nodes: ['n1', 'n2'] },
    { name: 'us', nodes: ['c1', 'c2', 'n3'] },
  ];
  const clients = [{}, { prefers: 'n1' }, {}, {}];
  const homes = clientHomeServers(
    { clients, script: [], regions: { names, latencyMicros: [] } },
    servers,
  );
  expect([...homes.values()]).toEqual(['n3', 'n3', 'n3', 'n1']);
});

it('is on the client’s side of as many of the script’s partitions as possible, earliest first', () => {
  const script = [
    ['n2', 'n3', 'c1'],
    ['n1', 'c1'],
    ['n3', 'c1'],
  ].map((group) => ({
    atMicros: 0,
    intervention: { kind: 'partition', groups: [group] } as const,
  }));
  expect(clientHomeServers({ clients: [{ prefers: 'n1' }], script }, servers).get('c1')).toBe('n3');
});
