import {
  type EmittedNote,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import type { Server } from '../algorithm/state.ts';
import { condition, fate, formatNode } from './endings.ts';
import type { LookupStep, Peer } from './notes.ts';

const isForClient = ({ data }: EmittedNote<Server, { isForClient: boolean }>): boolean =>
  data.isForClient;
const pointer = {
  gapMicros: 0,
  maxStops: 2,
  subject: ({ data }: EmittedNote<Server, Peer>) => data.peer,
};

/** The hops of a lookup, and the pointer changes after a join or a failure. The node machine is the chart. */
export const phases: TypedPhases<Server> = {
  fate,
  condition,
  commonStops: [],
  horizonMicros: seconds(9),
  skippedNotes: ['resolved', 'stranded'],
  play: { forward: 'rounds', answer: 'brief' },
  stops: {
    forward: {
      ...pointer,
      maxStops: 6,
      when: isForClient,
      text({
        atMicros,
        cluster,
        data,
        node,
        server,
      }: PhaseStep<Server, LookupStep & { isFinger: boolean }>) {
        const target = formatNode(server, data.peer);
        const timeout = cluster
          .notes<Peer>('reroute')
          .find((each) => each.atMicros === atMicros && each.node === node);
        return timeout
          ? `${formatNode(server, timeout.data.peer)} has not acknowledged FIND, so ${node} tries the next best node, ${target}. A stale finger only slows a lookup down.`
          : `Key ${data.key} lies beyond the successor of ${formatNode(server)}, so it sends FIND to ${target}, ${data.isFinger ? 'the finger that gets closest without reaching the key' : 'the next node that it knows'}.`;
      },
    },
    answer: {
      ...pointer,
      when: isForClient,
      text: ({ data, server }: PhaseStep<Server, LookupStep>) =>
        `Key ${data.key} lies in (${data.self}, ${data.peer}], between ${server.self.id} and its successor, so the search ends: ${server.self.id} names ${formatNode(server, data.peer)} as the owner.`,
    },
    'ask-to-join': {
      maxStops: 1,
      text: ({ data, server }: PhaseStep<Server, { contact: NodeId }>) =>
        `To find its place in the ring, ${formatNode(server)} sends FIND ${server.identifier} to ${data.contact}: a lookup of its own identifier.`,
    },
    joined: {
      ...pointer,
      text: ({ data, node, server }: PhaseStep<Server, Peer>) =>
        `${node} joins with ${formatNode(server, data.peer)} as its successor. Its neighbours will learn of it only through periodic stabilisation.`,
    },
    'adopt-predecessor': {
      ...pointer,
      text: ({ data, server }: PhaseStep<Server, Peer>) =>
        `${formatNode(server)} receives NOTIFY from ${formatNode(server, data.peer)}, which is closer than its old predecessor, and adopts it as its predecessor.`,
    },
    'adopt-successor': {
      ...pointer,
      text: ({ data, server }: PhaseStep<Server, Peer>) =>
        `Stabilisation: ${formatNode(server)} has asked its successor for its predecessor, and found ${formatNode(server, data.peer)} in between. That is its new successor.`,
    },
    'drop-successor': {
      ...pointer,
      text({ data, node, server }: PhaseStep<Server, Peer>) {
        const [next] = server.successors;
        // A list can name one server twice, and dropping the first entry then changes nothing.
        if (next === data.peer) return null;
        return `${formatNode(server, data.peer)} does not answer GET POINTERS, so ${node} drops it${next === undefined ? ', which empties its successor list' : ` and turns to ${formatNode(server, next)}, the next entry of its successor list`}.`;
      },
    },
    'replace-predecessor': {
      ...pointer,
      text: ({ data, node, server }: PhaseStep<Server, Peer>) =>
        `A NOTIFY from the more distant ${formatNode(server, data.peer)} made ${node} ping its predecessor. No PONG came, so ${node} adopts the notifier instead.`,
    },
  },
};
