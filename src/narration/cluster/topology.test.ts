import { describe, expect, it } from 'vitest';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { listTopologyLinks } from './topology.ts';

const servers = ['n1', 'n2', 'n3', 'n4'];

/** A ring or a full mesh. */
const chain: Pick<Protocol, 'neighbours' | 'parameters'> = {
  parameters: [
    {
      kind: 'choice',
      name: 'shape',
      label: 'shape',
      explanation: '',
      default: 'ring',
      choices: [],
    },
  ],
  neighbours: (id, peers, { shape }) =>
    shape === 'all' ? peers : [servers[(servers.indexOf(id) + 1) % servers.length] ?? ''],
};

describe('the links that exist', () => {
  it('are those between neighbours, each once', () => {
    expect(listTopologyLinks({ protocol: chain, scenario: {} }, servers)).toEqual([
      ['n1', 'n2'],
      ['n2', 'n3'],
      ['n3', 'n4'],
      ['n1', 'n4'],
    ]);
  });

  it('are a full mesh if all servers are neighbours or there is no topology', () => {
    const all = { protocol: chain, scenario: { parameters: { shape: 'all' } } };
    expect(listTopologyLinks(all, servers)).toBeNull();
    expect(listTopologyLinks({ protocol: { parameters: [] }, scenario: {} }, servers)).toBeNull();
  });
});
