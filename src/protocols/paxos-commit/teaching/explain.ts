import {
  formatList,
  majorityOf,
  messageDescriber,
  type NodeState,
  narrator,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { cellsOfLog } from '../../families/commit/log.ts';
import { nameOf } from '../../families/commit/note-parts.ts';
import { type Read, readStyle } from '../../families/commit/reads.ts';
import { describeShard } from '../../families/commit/replicas.ts';
import { describeShardedSide } from '../../families/commit/sides.ts';
import {
  formatTransactionOutcome,
  operationOf,
  requestOf,
  shardLabel,
  writesText,
} from '../../families/commit/transactions.ts';
import type { Accepted, Value } from '../algorithm/log.ts';
import { paxosCommitNode } from '../algorithm/paxos-commit.ts';
import type { Message, Server } from '../algorithm/server.ts';
import { cite, rules } from '../paper.ts';
import { meterOf } from './why-not.ts';

/** Returns the ballots that a server is leading. */
const ledBy = ({ ballots }: Server) =>
  [...ballots.values()].filter(({ deadlineMicros }) => deadlineMicros !== null);

const roleOf = (server: Server): string => {
  const { configuration, open, role, self } = server;
  if (ledBy(server).length > 0) return 'Leader';
  if ([...open.values()].some(({ isBlocked }) => isBlocked)) return 'Blocked';
  if (role === 'working' && !configuration.managers.includes(self.id)) return 'Acceptor';
  return role.charAt(0).toUpperCase() + role.slice(1);
};

const beliefOf = (server: Server): string => {
  const [ballot] = ledBy(server);
  if (ballot !== undefined) return `leads ballot ${ballot.number} of ${nameOf(ballot)}`;
  const [entry] = server.open.values();
  if (entry === undefined) return 'has no active transaction';
  if (entry.isBlocked) return `is prepared for ${nameOf(entry)}, and blocked`;
  return `${entry.isPrepared ? 'is prepared for' : 'has begun'} ${nameOf(entry)}, and waits for the outcome`;
};

const LOGGED_STATES = { prepared: 'prepared', commit: 'committed', abort: 'aborted' };

/** Returns the state that a resource manager has logged last. Its records as an acceptor do not count. */
const loggedStateOf = ({ log }: Server): string => {
  for (let index = log.length - 1; index >= 0; index--) {
    const record = log.at(index);
    if (record !== undefined && !('accepted' in record)) return LOGGED_STATES[record.kind];
  }
  return 'initial';
};

/** Describes a server for the stage and inspector. Servers are shards, not replicas. */
export const describeNode = (state: NodeState) => {
  const server = paxosCommitNode.of(state);
  const { configuration, open, registers, self, values } = server;
  const entries = [...open.values()];
  const locked = entries.flatMap(({ isPrepared, writes }) =>
    isPrepared ? writes.map(({ key }) => `${key} locked`) : [],
  );
  const isAcceptor = configuration.acceptors.includes(self.id);
  const led = ledBy(server);
  return nodeDescription({
    role: roleOf(server),
    ...describeShard(server, values, locked, led.length > 0),
    ...(entries.length === 0 && led.length === 0 ? {} : { tone: 'active' as const }),
    belief: beliefOf(server),
    log: cellsOfLog(server),
    quorums: led.map((ballot) => meterOf(server, ballot)),
    fields: {
      'holds keys': configuration.managers.includes(self.id)
        ? `${shardLabel(self.id, configuration.managers)} (first letter)`
        : 'none',
      state: configuration.managers.includes(self.id) ? loggedStateOf(server) : null,
      acceptor: isAcceptor
        ? `one of ${formatList(configuration.acceptors)}; quorum ${configuration.quorum}`
        : 'no',
      'has accepted': isAcceptor
        ? [...registers.values()]
            .map(
              ({ accepted, promised, transaction }) =>
                `${operationOf(transaction)}, ballot ${promised}: ${
                  Object.entries(accepted)
                    .map(([rm, { value }]) => `${rm} ${value}`)
                    .join(', ') || 'nothing'
                }`,
            )
            .join('; ') || 'nothing'
        : null,
      'locks held': formatList(locked) || 'none',
    },
  });
};

/** Summarises a batch of votes. A single Aborted determines the outcome. */
const formatVotes = (votes: readonly Value[]): string =>
  votes.includes('Aborted') ? 'Aborted' : (votes[0] ?? 'none');

const formatAccepted = (accepted: Accepted): string =>
  formatVotes(Object.values(accepted).map(({ value }) => value));

/** Labels a message for the stage and the figures. */
export const describeMessage = messageDescriber<Message | Read>(
  {
    read: readStyle,
    beginCommit: () => ['data', 'BeginCommit'],
    prepare: ({ writes }) => ['vote', `Prepare ${writesText(writes)}`],
    phase1a: ({ ballot }) => ['vote', `1a(${ballot})`],
    phase1b: ({ accepted, ballot }) => [
      'acknowledgement',
      `1b(${ballot}, ${formatAccepted(accepted)})`,
    ],
    phase2a: ({ ballot, values }) => [
      'data',
      `2a(${ballot}, ${formatVotes(Object.values(values))})`,
    ],
    phase2b: ({ accepted, ballot }) => [
      'acknowledgement',
      `2b(${ballot}, ${formatAccepted(accepted)})`,
    ],
    refusal: ({ promised }) => ['refusal', `Nack(${promised})`],
    commit: () => ['commit', 'Commit'],
    abort: () => ['refusal', 'Abort'],
    inquiry: () => ['vote', 'Inquiry'],
  },
  (message) => (message.type === 'read' ? null : requestOf(message.transaction).sequence),
  { reply: formatTransactionOutcome },
);

/** Describes one side of a partition. Any F + 1 acceptors can decide pending transactions. */
export const describePart: Protocol['describePart'] = (size, total, live = [], _rulesOff, keys) => {
  if (size === total) return { text: 'can commit', brief: 'can commit', able: true };
  const servers = live.flatMap((state) => paxosCommitNode.read(state) ?? []);
  const configuration = servers[0]?.configuration;
  const acceptors = servers.filter(({ self }) => configuration?.acceptors.includes(self.id)).length;
  // Without the servers' states, assume that every server is an acceptor.
  const ends =
    configuration === undefined ? size >= majorityOf(total) : acceptors >= configuration.quorum;
  const side = describeShardedSide(
    {
      present: servers.map(({ self }) => self.id),
      blocked: ends ? [] : servers.flatMap(({ open }) => [...open.values()]),
      shards: configuration?.managers,
      refuses: servers[0]?.self.parameters.refuses,
    },
    keys,
    'has a majority of acceptors',
  );
  if (ends) return side;
  // A transaction that stays on the contacted server needs no acceptors.
  return side.servedKeys?.length
    ? {
        ...side,
        text: `no quorum; commits ${side.servedKeys.join(' or ')} only locally`,
        brief: 'no quorum',
      }
    : { text: 'no quorum of acceptors', brief: 'no quorum', able: false };
};

/** Narrates an event from its notes. */
export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: ({ after }) => {
    const open = [...(paxosCommitNode.read(after)?.open.keys() ?? [])].map(operationOf);
    return {
      text: `restarts and finds ${formatList(open) || 'no transaction'} in doubt in its log`,
      citation: cite('3.1'),
    };
  },
});
