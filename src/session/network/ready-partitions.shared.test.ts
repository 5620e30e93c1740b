import { expect, it } from 'vitest';
import { clusterMembersOf } from '../../narration/cluster.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { partitionServers, withAdjacentClients } from './create-partition.ts';
import { presetPartitions } from './sides.ts';

export const tests = (protocol) => {
  it('gives each side of a ready partition a client, and a second partition strands none', async () => {
    const { run, session } = await openFreePlay(protocol);
    const { clients, servers } = clusterMembersOf(run().world);
    const reaching = (group) =>
      clients.filter((client) => group.some((id) => !run().world.isCut(client, id)));
    const inRegions = run().scenario.regions?.names.flatMap(({ nodes }) => nodes) ?? [];
    const canMove = clients.length > 1 && clients.some((id) => !inRegions.includes(id));
    for (const { label, servers: side } of presetPartitions(run(), servers.at(-1))) {
      const homes = withAdjacentClients(new Set(side), session);
      partitionServers(side, session);
      if (canMove) {
        expect(reaching(side), label).not.toEqual([]);
        expect(reaching(servers.filter((id) => !side.includes(id))), label).not.toEqual([]);
      } else expect(reaching(side), label).toEqual(clients.filter((id) => homes.has(id)));
      partitionServers(servers.slice(1, 2), session);
      expect(reaching(servers), label).toEqual(clients);
      session.intervene({ kind: 'heal' });
    }
  });
};
