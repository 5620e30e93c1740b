import {
  describeObstacles,
  explainWait,
  lastCells,
  majorityOf,
  messageDescriber,
  type NodeDescription,
  type NodeState,
  nodeDescription,
  type Protocol,
  type QuorumMeter,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { dataCentreNode } from '../algorithm/data-centre.ts';
import {
  type DataCentre,
  holdersOf,
  lengthOf,
  type Message,
  nextSlot,
  quorumOf,
  STRONG,
  type Update,
  vectorOf,
} from '../algorithm/state.ts';
import { formatAmount } from './notes.ts';

const ROLES = {
  idle: ['Data centre', 'has no withdrawal to order'],
  barrier: ['At barrier', 'needs a majority to store the deposits that it has seen'],
  preparing: ['Preparing', 'needs promises from a majority'],
  accepting: ['Proposing', 'needs a majority to accept its proposal'],
  retrying: ['Backing off', 'waits before it tries a higher ballot'],
  blocked: ['Blocked', 'lacks a deposit on which the previous withdrawal depends'],
} as const;

const metersOf = (server: DataCentre): readonly QuorumMeter[] => {
  const { role, self, voters } = server;
  const size = { needed: quorumOf(self), total: self.peers.length + 1 };
  if (role === 'barrier') return [{ ...size, label: 'deposits', have: holdersOf(server, self) }];
  if (role !== 'preparing' && role !== 'accepting') return [];
  return [
    {
      ...size,
      label: `slot ${nextSlot(server)}`,
      noun: role === 'preparing' ? 'promises' : 'acceptances',
      quorum: role === 'preparing' ? 'phase 1' : 'phase 2',
      have: voters,
    },
  ];
};

/** Describes a data centre for the stage and inspector. */
export const describeNode = (state: NodeState): NodeDescription => {
  const server = dataCentreNode.of(state);
  const { balance, held, queue, streams } = server;
  const [role, belief] = ROLES[server.role];
  const applied = Object.entries(vectorOf(server))
    .sort()
    .map((entry) => entry.join(':'))
    .join(' ');
  return nodeDescription({
    role,
    belief,
    value: `balance ${balance}`,
    detail: held[0] && `${formatAmount(held[0])} held back`,
    log: lastCells(streams[STRONG] ?? [], (update: Update) => ({
      epoch: 0,
      label: formatAmount(update),
      committed: true,
    })),
    logLength: lengthOf(server, STRONG),
    committedLength: lengthOf(server, STRONG),
    replica: { balance, applied },
    quorums: metersOf(server),
    fields: {
      balance,
      applied: applied || 'none',
      'held back': held.length,
      'waiting withdrawals': queue.length,
    },
  });
};

/** Labels a message for the stage and the figures. */
export const describeMessage = messageDescriber<Message>({
  replicate: ({ updates }) => [
    'data',
    `REPLICATE ${updates.length > 2 ? `${updates.length} updates` : updates.map(formatAmount).join(' ')}`,
  ],
  stored: () => ['acknowledgement', 'STORED'],
  prepare: ({ slot }) => ['vote', `PREPARE slot ${slot}`],
  promise: ({ slot }) => ['acknowledgement', `PROMISE slot ${slot}`],
  accept: ({ update }) => ['vote', `ACCEPT ${formatAmount(update)}`],
  accepted: ({ slot }) => ['acknowledgement', `ACCEPTED slot ${slot}`],
  reject: ({ slot }) => ['refusal', `REJECT slot ${slot}`],
  commit: ({ update }) => ['commit', `COMMIT ${formatAmount(update)}`],
});

/** Says which operations one side of a partition can serve. */
export const describePart: Protocol['describePart'] = (size, total) =>
  size >= majorityOf(total)
    ? { text: 'serves all operations', brief: 'available', able: true }
    : { text: 'serves only causal operations', brief: 'causal only', able: true };

/** Explains why a request has not finished. */
export const whyNot = (state: NodeState, around: Surroundings): readonly Wait[] => {
  const server = dataCentreNode.read(state);
  if (server === null) return [];
  const delayed = server.attaching.map(({ request: { client } }) => ({
    ...explainWait(
      `Why has ${around.id} not answered ${client}?`,
      `${around.id} lacks an update that ${client} has already seen`,
      describeObstacles(around.others, around),
    ),
    statement: `for an update that ${client} has seen`,
    peers: around.others,
    client,
  }));
  return server.role === 'idle'
    ? delayed
    : [
        ...delayed,
        {
          ...explainWait(
            `Why has ${around.id} not ${server.queue.length > 0 ? 'answered' : 'applied'} the withdrawal?`,
            `${around.id} ${ROLES[server.role][1]}`,
            describeObstacles(around.others, around),
          ),
          statement: 'to complete a withdrawal',
          peers: around.others,
        },
      ];
};
