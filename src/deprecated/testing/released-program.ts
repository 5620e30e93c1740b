// Written as a program against a release would be. Unlike a test, this file is type-checked.
import { defineProtocol, type Protocol } from '../../kit/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { relay } from '../../sim/testing/relay.ts';

/** A value for every renamed member, under its released name. */
export const releasedMembers = {
  cannotServe: { cas: 'It has no consensus.' },
  readsTell: 'beliefs',
  usualWrite: { key: 'plan', value: 'attack' },
  administers: ['transferLeadership'],
  neighboursOf: (_id, peers) => peers.slice(0, 1),
  leaderAmong: (servers) => servers.at(-1)?.id ?? null,
  replicaRestsOn: ['self'],
  replicaOf: ({ context }) => (context as { readonly id?: string }).id,
  copiesAmong: (servers) => servers.slice(0, 2).map(({ id }) => id),
  bearsTraitors: (servers) => Math.floor((servers - 1) / 3),
} satisfies Partial<Protocol>;

/** A flat object with only released members. */
export const flat: Protocol = { ...relay, ...releasedMembers };

/** A definition with the released members at its top level. */
export const defined: Protocol = defineProtocol({
  id: 'idle',
  initialState: () => ({}),
  states: { running: {} },
  ...releasedMembers,
});

/** Reads released members of a built-in protocol, some of which must not be optional. */
export const readBuiltIn = async (id: string) => {
  const protocol = await loadProtocol(id);
  if (protocol === null) throw new Error(`There is no protocol ${id}.`);
  return {
    verbs: Object.keys(protocol.storyWords.deeds),
    lossMonitors: protocol.monitors.filter((each) => each.tellsOfLoss).map((each) => each.id),
    epoch: protocol.epochWord.toUpperCase(),
    fewestServers: protocol.nodeCounts.minimum,
    actions: protocol.administers,
  };
};
