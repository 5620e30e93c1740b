import {
  awaitQuorum,
  defineWhyNot,
  describeMissing,
  describeObstacles,
  explainClientWait,
  formatList,
  formatWithVerb,
  inKeyOrder,
  type Micros,
  messageDescriber,
  type NodeState,
  narrator,
  nodeDescription,
  type Protocol,
  type QuorumMeter,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { cellsOfLog } from '../../families/commit/log.ts';
import { nameOf } from '../../families/commit/note-parts.ts';
import { explainRead, type Read, readStyle } from '../../families/commit/reads.ts';
import { describeShard } from '../../families/commit/replicas.ts';
import { describeShardedSide } from '../../families/commit/sides.ts';
import {
  coordinatorOf,
  formatTransactionOutcome,
  operationOf,
  requestOf,
  shardLabel,
  writesText,
} from '../../families/commit/transactions.ts';
import {
  activeRole,
  type Coordinated,
  type Message,
  type Prepared,
  shard,
  type TwoPhaseNode,
} from '../algorithm/state.ts';
import { twoPhaseNode } from '../algorithm/two-phase-commit.ts';
import { cite, rules } from '../paper.ts';
import { currentTransaction, stateIn } from './transaction-state.ts';

const inMilliseconds = (micros: Micros): string => `${(micros / 1_000).toFixed(0)} ms`;

const roleOf = ({ coordinated, role }: TwoPhaseNode): string => {
  switch (role) {
    case 'recovering':
      return 'Recovering';
    case 'blocked':
      return 'Blocked';
    case 'prepared':
      return 'Prepared';
    case 'coordinating':
    case 'idle':
      return coordinated.size > 0 ? 'Coordinator' : 'Idle';
  }
};

const describeWait = ({ transaction, uncertain, inquiries }: Prepared): string => {
  const coordinator = coordinatorOf(transaction);
  if (inquiries === 0) return `waits for ${coordinator} to decide`;
  const others =
    uncertain.length === 0 ? '' : `, and ${formatWithVerb(uncertain, 'is', 'are')} also in doubt`;
  return `${coordinator} does not answer${others}`;
};

const beliefOf = ({ coordinated, prepared }: TwoPhaseNode): string => {
  const [first, ...others] = prepared.values();
  const blocked = [first, ...others].find((each) => (each?.blockedSinceMicros ?? null) !== null);
  if (blocked !== undefined)
    return `has been blocked on ${nameOf(blocked)} since ${inMilliseconds(blocked.blockedSinceMicros ?? 0)}: ${describeWait(blocked)}`;
  if (first !== undefined) return `is prepared for ${nameOf(first)}: ${describeWait(first)}`;
  const [open] = coordinated.values();
  if (open === undefined) return 'has no active transaction';
  return open.phase === 'voting'
    ? `collects votes on ${nameOf(open)}`
    : `has committed ${nameOf(open)} and collects acknowledgements`;
};

/** Returns the coordinator's progress in collecting votes or acknowledgements. */
const quorumOf = (entry: Coordinated): QuorumMeter => {
  const { phase, participants, yes, acknowledged } = entry;
  const { length } = participants;
  const isVoting = phase === 'voting';
  return {
    label: nameOf(entry),
    noun: isVoting ? 'votes' : 'ACKs',
    have: isVoting ? yes : acknowledged,
    needed: length,
    total: length,
    of: participants,
    isChecklist: true,
  };
};

/** Describes a node for the stage and inspector. Nodes are shards, not replicas. */
export const describeNode = (state: NodeState) => {
  const node = twoPhaseNode.of(state);
  const { blockedMicros, forcedLength, log, self, servers } = node;
  const locks = inKeyOrder(node.locks);
  const values = new Map([...node.values].map(([key, { value }]) => [key, value]));
  const prepared = [...node.prepared.values()];
  const coordinated = [...node.coordinated.values()];
  const locked = locks.map(([key]) => `${key} locked`);
  const orNone = (items: readonly string[]): string => items.join('; ') || 'none';
  const current = currentTransaction(node);
  const progress = current === undefined ? 'initial' : stateIn(node, current);
  return nodeDescription({
    role: roleOf(node),
    ...describeShard(node, values, locked, coordinated.length > 0),
    ...(activeRole(node) === 'idle' ? {} : { tone: 'active' as const }),
    belief: beliefOf(node),
    log: cellsOfLog(node),
    quorums: coordinated.map(quorumOf),
    fields: {
      'holds keys': `${shardLabel(self.id, servers)} (first letter)`,
      transaction: current === undefined ? 'none' : operationOf(current),
      state: progress === 'blocked' ? 'prepared' : progress,
      'locks held': orNone(locks.map(([key, holder]) => `${key} by ${operationOf(holder)}`)),
      prepared: orNone(
        prepared.map(
          (each) =>
            `${nameOf(each)} of ${coordinatorOf(each.transaction)}, since ${inMilliseconds(each.sinceMicros)}`,
        ),
      ),
      'blocked since': orNone(
        prepared.flatMap((each) =>
          each.blockedSinceMicros === null
            ? []
            : `${inMilliseconds(each.blockedSinceMicros)} on ${nameOf(each)}, asks again at ${inMilliseconds(each.deadlineMicros)}`,
        ),
      ),
      'earlier time blocked': inMilliseconds(blockedMicros),
      coordinates: orNone(
        coordinated.map(
          (each) =>
            `${nameOf(each)} (${each.phase === 'voting' ? 'votes' : 'acknowledgements'} of ${formatList(each.participants)})`,
        ),
      ),
      'records in memory only': log.length - forcedLength,
    },
  });
};

/** Labels a message for the stage and the figures. */
export const describeMessage = messageDescriber<Message | Read>(
  {
    read: readStyle,
    prepare: (message) => ['vote', `PREPARE ${writesText(message.writes)}`],
    yesVote: () => ['acknowledgement', 'YES'],
    noVote: () => ['refusal', 'NO'],
    commit: () => ['commit', 'COMMIT'],
    abort: () => ['refusal', 'ABORT'],
    acknowledgement: () => ['acknowledgement', 'ACK'],
    inquiry: () => ['vote', 'DECISION-REQ'],
    uncertain: () => ['refusal', 'IN DOUBT'],
  },
  (message) => (message.type === 'read' ? null : requestOf(message.transaction).sequence),
  { reply: formatTransactionOutcome },
);

/** Describes the transactions that one side of a partition can commit. */
export const describePart: Protocol['describePart'] = (size, total, live = [], _rulesOff, keys) => {
  if (size === total) return { text: 'can commit', brief: 'can commit', able: true };
  const servers = live.map(twoPhaseNode.of);
  const present = servers.map(({ self }) => self.id);
  const blocked = servers
    .flatMap(({ prepared }) => [...prepared.values()])
    .filter(({ transaction }) => !present.includes(coordinatorOf(transaction)));
  const [first] = servers;
  return describeShardedSide(
    { present, blocked, shards: first?.servers, refuses: first?.self.parameters.refuses },
    keys,
  );
};

/** Narrates events. The recovery handler narrates restarts. */
export const narrate = narrator(rules, cite, { onRestart: () => null, joinsNotes: true });

const coordinatorWait = (entry: Coordinated, around: Surroundings): Wait => {
  const name = nameOf(entry);
  const { client } = requestOf(entry.transaction);
  const missing = (what: string): string => describeMissing(what, quorumOf(entry), around);
  return entry.phase === 'voting'
    ? {
        ...explainClientWait(
          client,
          `Why is ${name} not committed?`,
          missing('it'),
          'a single no vote aborts it',
        ),
        ...awaitQuorum(`votes on ${name}`, quorumOf(entry), around),
      }
    : {
        ...explainClientWait(
          client,
          `Why can ${around.id} not forget ${name}?`,
          'the coordinator must remember a commit until every participant has acknowledged it',
          missing('it still'),
        ),
        ...awaitQuorum(`ACKs of ${name}`, quorumOf(entry), around),
      };
};

const participantWait = (entry: Prepared, around: Surroundings): Wait => {
  const { uncertain, blockedSinceMicros } = entry;
  const { id } = around;
  const name = nameOf(entry);
  const { client } = requestOf(entry.transaction);
  const coordinator = coordinatorOf(entry.transaction);
  const isBlocked = blockedSinceMicros !== null;
  return {
    ...explainClientWait(
      client,
      isBlocked
        ? `Why is ${id} blocked on ${name}?`
        : `Why does ${id} not know the decision on ${name}?`,
      `it voted yes, so it must wait for the coordinator’s decision, and ${describeObstacles([coordinator], around)}`,
      uncertain.length === 0 ? '' : `${formatWithVerb(uncertain, 'is', 'are')} also in doubt`,
      isBlocked ? 'it keeps its locks while it waits' : '',
    ),
    statement: `for the decision on ${name}`,
    peers: [coordinator, ...uncertain],
  };
};

/** Explains a wait for a lock, votes, acknowledgements or a decision. */
export const whyNot = defineWhyNot(twoPhaseNode.read, (node, around) => {
  const waits = [
    ...[...node.prepared.values()].map((entry) => participantWait(entry, around)),
    ...[...node.coordinated.values()].map((entry) => coordinatorWait(entry, around)),
  ];
  return [
    ...explainRead(shard, twoPhaseNode.of, node, around),
    ...waits.map((each) => ({ ...each, towards: 'two-phase-commit/committed' })),
  ];
});
