import {
  defineNode,
  done,
  type EventOf,
  formatTruncatedList,
  SharedList,
  shuffled,
  withEntry,
} from '../../kit/internal.ts';
import {
  findBuffered,
  formatId,
  heldBack,
  isOutstanding,
  lacks,
  type MulticastId,
  type Node,
  nextId,
  type Output,
  type Types,
} from './member.ts';

const report = ({ state }: Node, output: Output): void => {
  state.outputs = state.outputs.append(output);
  state.positions = withEntry(state.positions, output.id.sender, output.id.sequence);
};

/** Delivers a buffered message and all that directly follow it. */
const deliverFrom = (node: Node, start: MulticastId): void => {
  for (
    let next = findBuffered(node.state, start);
    next !== undefined;
    next = findBuffered(node.state, nextId(node.state, start.sender))
  ) {
    const { id, value } = next;
    report(node, { id, first: id.sequence, value });
    node.note(() => `delivers ${value}`, { section: 'anti-entropy' });
  }
};

const receive = (node: Node, id: MulticastId, value: string): void => {
  const { state } = node;
  if (!lacks(state, id)) return;
  // Rounds run only while there is something to gossip about, and are not synchronised.
  if (state.buffer.length === 0) node.setTimer('round', [1, node.parameters.roundLength]);
  state.buffer = [
    ...state.buffer,
    { id, value, lastRound: state.round + node.parameters.roundsKept },
  ];
  const next = nextId(state, id.sender);
  if (id.sequence === next.sequence || !node.ruleEnabled('bimodal/hold-back'))
    deliverFrom(node, id);
  else
    node.note(() => `holds back ${value} because ${formatId(next)} is missing`, {
      id: 'held-back',
      rule: 'bimodal/hold-back',
    });
};

/** Phase 1: an unreliable multicast, which nobody acknowledges. */
const request = (
  node: Node,
  { message: { operation, request } }: EventOf<Types, 'request'>,
): void => {
  if (operation.kind !== 'broadcast(value)') return;
  const { lastRequests } = node.state;
  // The network can duplicate a request, which must not become a second message.
  if (request.sequence <= (lastRequests.get(request.client) ?? 0)) return;
  node.state.lastRequests = withEntry(lastRequests, request.client, request.sequence);
  const id = nextId(
    node.state,
    node.incarnation === 0 ? node.id : `${node.id}.${node.incarnation}`,
  );
  node.note(`multicasts ${operation.value} as ${formatId(id)}`, {
    section: 'optimistic dissemination',
    important: true,
  });
  node.broadcast({ type: 'multicast', id, value: operation.value });
  receive(node, id, operation.value);
  node.reply(request, done);
};

/** Reports as gaps all missing messages before one that is about to be discarded. */
const giveUpBefore = (node: Node, expired: MulticastId): void => {
  const { sender } = expired;
  while (isOutstanding(node.state, expired)) {
    const sequence = Math.min(
      ...heldBack(node.state)
        .filter(({ id }) => id.sender === sender)
        .map(({ id }) => id.sequence),
    );
    report(node, {
      id: { sender, sequence: sequence - 1 },
      first: nextId(node.state, sender).sequence,
      value: null,
    });
    node.note(`reports a gap before ${formatId({ sender, sequence })}`, {
      id: 'gap',
      rule: 'bimodal/give-up',
      important: true,
    });
    deliverFrom(node, { sender, sequence });
  }
};

/** Phase 2: discards old messages and gossips a digest of the rest. */
const round = (node: Node): void => {
  const { state } = node;
  state.round += 1;
  state.retransmitted = 0;
  const expired = state.buffer.filter(({ lastRound }) => lastRound < state.round);
  if (node.ruleEnabled('bimodal/give-up')) for (const { id } of expired) giveUpBefore(node, id);
  if (expired.length > 0)
    state.buffer = state.buffer.filter(
      ({ id, lastRound }) => lastRound >= state.round || isOutstanding(state, id),
    );
  if (state.buffer.length === 0) return;
  node.setTimer('round', node.parameters.roundLength);
  if (!node.ruleEnabled('bimodal/anti-entropy')) return;
  const partners = shuffled(node.random(), node.peers).slice(0, node.parameters.fanout);
  node.sendAll(partners, {
    type: 'digest',
    round: state.round,
    ids: state.buffer.map(({ id }) => id),
  });
};

/** Reverses a digest. It lists messages as they arrived, so each sender's must also be sorted. */
const newestFirst = (ids: readonly MulticastId[]): readonly MulticastId[] => {
  const sorted = ids.toSorted((a, b) => b.sequence - a.sequence);
  return ids.toReversed().flatMap(({ sender }) =>
    sorted.splice(
      sorted.findIndex((id) => id.sender === sender),
      1,
    ),
  );
};

const digest = (node: Node, { from, message }: EventOf<Types, 'digest'>): void => {
  // Asking for the most recent messages first keeps a lagging member from staying behind forever.
  const ids = newestFirst(message.ids.filter((id) => lacks(node.state, id)));
  if (ids.length === 0) return;
  node.send(from, { type: 'solicit', round: message.round, ids });
  node.note(() => `solicits ${formatTruncatedList(ids.map(formatId), 3)} from ${from}`, {
    rule: 'bimodal/anti-entropy',
  });
};

const solicit = (node: Node, { from, message }: EventOf<Types, 'solicit'>): void => {
  const { state } = node;
  if (message.round !== state.round) {
    node.note(`ignores a solicitation from ${from} because its round is over`, {
      section: 'optimisations',
    });
    return;
  }
  const rule = 'bimodal/retransmission-limit';
  for (const { id, value } of message.ids.flatMap((each) => findBuffered(state, each) ?? [])) {
    if (state.retransmitted >= node.parameters.maxRetransmissions && node.ruleEnabled(rule)) {
      node.note('has reached its retransmission limit for this round', { rule });
      return;
    }
    state.retransmitted += 1;
    node.send(from, { type: 'retransmission', id, value });
    node.note(() => `retransmits ${value} to ${from}`, {
      id: 'repaired',
      rule: 'bimodal/anti-entropy',
    });
  }
};

/** A member of a bimodal multicast group. */
export const bimodalNode = defineNode<Types>({
  id: 'bimodal',
  updates: 'immutable',
  serves: ['broadcast(value)'],
  initialState: () => ({
    round: 0,
    retransmitted: 0,
    buffer: [],
    positions: new Map(),
    outputs: SharedList.of(),
    lastRequests: new Map(),
  }),
  states: {
    running: {
      request,
      multicast: (node, { message }) => receive(node, message.id, message.value),
      round,
      digest,
      solicit,
      retransmission: (node, { message }) => receive(node, message.id, message.value),
    },
  },
});
