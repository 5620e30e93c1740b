import {
  type EmittedNote,
  formatList,
  formatServers,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { eagerPeers, findDelivery, type Peer } from '../algorithm/peer.ts';
import { charts, subject } from './charts.ts';
import { condition, fate } from './endings.ts';
import type { Broadcast, Link } from './notes.ts';

const once = { subject, gapMicros: 0, maxStops: 1 };

const describeAnnouncement = ({ cluster, data, id, node }: PhaseStep<Peer, Link>): string => {
  const sent = `Lazy push: ${data.peer} has sent ${node} only the ID, as IHAVE ${data.number}.`;
  if (id !== 'await-payload')
    return `${sent} ${node} already has that message, so a redundant payload was saved.`;
  // With fixed latencies, the payload can arrive in the same microsecond, and the stop shows both.
  return cluster.where((peer) => findDelivery(peer, data) !== null).includes(node)
    ? `${sent} The payload has arrived just behind it, so ${node} already has that message.`
    : `${sent} ${node} lacks that message, so it starts a timer and waits for the tree to deliver it.`;
};

/** How a broadcast spreads, prunes the overlay to a tree and repairs it. */
export const phases: TypedPhases<Peer> = {
  charts,
  fate,
  condition,
  commonStops: [],
  horizonMicros: seconds(4),
  play: { pruned: 'whole', grafted: 'whole' },
  stops: {
    broadcast: {
      subject,
      text: ({ data, node, server }: PhaseStep<Peer, Broadcast>) =>
        `Eager push: ${node} sends the payload as GOSSIP ${data.number} to its eager peers (${formatList(eagerPeers(server)) || 'none'}). Every link is eager until it is pruned.`,
    },
    deliver: {
      subject,
      maxStops: 1,
      when: ({ data }: EmittedNote<Peer, Link>) => data.peer === data.origin,
      text: ({ data, nodes }: PhaseStep<Peer, Link>) =>
        `${formatServers(nodes, 'delivers', 'deliver')} message ${data.number}. A node keeps the link that brought the first copy in the tree, and pushes the payload on its other eager links.`,
    },
    pruned: {
      ...once,
      text: ({ data, node }: PhaseStep<Peer, Link>) =>
        `${node} gets a second copy of message ${data.number} from ${data.peer}, so that link is redundant. It replies PRUNE, which makes the link lazy.`,
    },
    announced: {
      ...once,
      notes: ['await-payload', 'ignore-announcement'],
      text: describeAnnouncement,
    },
    grafted: {
      ...once,
      text: ({ data, node }: PhaseStep<Peer, Link>) =>
        `${node} times out without the announced message ${data.number}, so the tree may be broken. It sends GRAFT to the announcer ${data.peer}.`,
    },
    'answer-graft': {
      ...once,
      text: ({ data, node }: PhaseStep<Peer, Link>) =>
        `${node} answers ${data.peer}’s GRAFT with the payload and makes their link eager, so later broadcasts will take this path without a timeout.`,
    },
  },
};
