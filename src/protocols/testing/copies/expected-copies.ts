import type { CopyState, NodeState, Operation } from '../../../kit/internal.ts';
import { isSameValue } from '../../../sim/data/same-value.ts';
import type { abdNode as abd } from '../../abd/algorithm/abd.ts';
import type { aggregationNode as aggregation } from '../../aggregation/algorithm/node.ts';
import { estimateOf } from '../../aggregation/algorithm/node.ts';
import type { bimodalNode as bimodal } from '../../bimodal/algorithm/node.ts';
import type { brachaNode as brachaBroadcast } from '../../bracha-broadcast/algorithm/node.ts';
import type { generalsNode as byzantineGenerals } from '../../byzantine-generals/algorithm/byzantine-generals.ts';
import type { hostNode as cacheConsistency } from '../../cache-consistency/algorithm/machine.ts';
import { formatInput } from '../../calm/algorithm/programs.ts';
import type { calmNode as calm } from '../../calm/algorithm/server.ts';
import { chainAbove } from '../../casper/algorithm/checkpoints.ts';
import type { validatorNode as casper } from '../../casper/algorithm/validator.ts';
import type { broadcastNode as causalBroadcast } from '../../causal-broadcast/algorithm/delivery.ts';
import type { serverNode as chainReaction } from '../../chain-reaction/algorithm/server.ts';
import type { chainNode as chainReplication } from '../../chain-replication/algorithm/chain-replication.ts';
import type { chandraTouegNode as chandraToueg } from '../../chandra-toueg/algorithm/node.ts';
import type { chordNode as chord } from '../../chord/algorithm/node.ts';
import { formatOffset } from '../../clock-sync/algorithm/clock.ts';
import type { clockNode as clockSync } from '../../clock-sync/algorithm/node.ts';
import type { databaseNode as concurrencyControl } from '../../concurrency-control/algorithm/node.ts';
import type { copsNode as cops } from '../../cops/algorithm/server.ts';
import { valuesOf } from '../../crdt/algorithm/objects.ts';
import type { replicaNode as crdt } from '../../crdt/algorithm/replica.ts';
import type { dynamoNode as dynamo } from '../../dynamo/algorithm/dynamo.ts';
import type { detectorNode as failureDetectors } from '../../failure-detectors/algorithm/node.ts';
import type { fastPaxosNode as fastPaxos } from '../../fast-paxos/algorithm/node.ts';
import type { generalizedPaxosNode as generalizedPaxos } from '../../generalized-paxos/algorithm/node.ts';
import type { gossipNode as gossip } from '../../gossip/algorithm/gossip.ts';
import type { electionNode as leaderElection } from '../../leader-election/algorithm/node.ts';
import type { leaseNode as leases } from '../../leases/algorithm/node.ts';
import { LOCK_SERVICE } from '../../leases/algorithm/state.ts';
import type { processNode as messages } from '../../messages/algorithm/process.ts';
import type { dataCentreNode as mixedConsistency } from '../../mixed-consistency/algorithm/data-centre.ts';
import type { multiMasterNode as multiMaster } from '../../multi-master/algorithm/multi-master.ts';
import type { multiPaxosNode as multiPaxos } from '../../multi-paxos/algorithm/multi-paxos.ts';
import type { multiRaftNode as multiRaft } from '../../multi-raft/algorithm/multi-raft.ts';
import type { Entry as GroupEntry } from '../../multi-raft/algorithm/state.ts';
import type { mutexNode as mutualExclusion } from '../../mutual-exclusion/algorithm/node.ts';
import { ancestry } from '../../nakamoto/algorithm/chain.ts';
import type { nakamotoNode as nakamoto } from '../../nakamoto/algorithm/nakamoto.ts';
import type { siteNode as partialReplication } from '../../partial-replication/algorithm/site.ts';
import type { paxosNode as paxos } from '../../paxos/algorithm/paxos.ts';
import type { paxosCommitNode as paxosCommit } from '../../paxos-commit/algorithm/paxos-commit.ts';
import type { pbftNode as pbft } from '../../pbft/algorithm/pbft.ts';
import type { plumtreeNode as plumtree } from '../../plumtree/algorithm/node.ts';
import type { primaryBackupNode as primaryBackup } from '../../primary-backup/algorithm/primary-backup.ts';
import type { raftNode as raft } from '../../raft/algorithm/raft.ts';
import type { randomisedNode as randomisedConsensus } from '../../randomised-consensus/algorithm/node.ts';
import type { sendToAllNode as sendToAll } from '../../send-to-all/algorithm/send-to-all.ts';
import type { replicaNode as sessionGuarantees } from '../../session-guarantees/algorithm/replica.ts';
import type { snapshotNode as snapshot } from '../../snapshot/algorithm/snapshot.ts';
import type { spannerNode as spanner } from '../../spanner/algorithm/node.ts';
import type { swimNode as swim } from '../../swim/algorithm/node.ts';
import type { threePhaseNode as threePhaseCommit } from '../../three-phase-commit/algorithm/three-phase-commit.ts';
import type { memberNode as totalOrderMulticast } from '../../total-order-multicast/algorithm/node.ts';
import type { databaseNode as transactionalReplication } from '../../transactional-replication/algorithm/node.ts';
import type { twoGeneralsNode as twoGenerals } from '../../two-generals/algorithm/two-generals.ts';
import type { twoPhaseNode as twoPhaseCommit } from '../../two-phase-commit/algorithm/two-phase-commit.ts';
import type { vrNode as viewstampedReplication } from '../../viewstamped-replication/algorithm/viewstamped-replication.ts';
import type { groupNode as virtualSynchrony } from '../../virtual-synchrony/algorithm/node.ts';
import type { zabNode as zab } from '../../zab/algorithm/zab.ts';

type Expected = readonly [place: string | number, state: CopyState, value: string | null];
type Oracle = (state: NodeState) => readonly Expected[];
interface Write {
  readonly key: string;
  readonly value: string | null;
}

const oracle =
  <Node extends { readonly of: (state: NodeState) => unknown }>(
    read: (server: ReturnType<Node['of']>) => readonly Expected[],
  ): Oracle =>
  ({ context }) =>
    read(context as ReturnType<Node['of']>);

const stateOf = (isApplied: boolean): CopyState => (isApplied ? 'applied' : 'held');

const writtenBy = (command: object | null): string | null =>
  (command as { operation?: { value?: string } } | null)?.operation?.value ?? null;

const onlyWrite = (commands: readonly { readonly operation: Operation }[]): object | null => {
  const [first = null, second] = commands.filter(({ operation }) => operation.kind !== 'get');
  return second ? null : first;
};

const inLog = (
  length: number,
  committed: number,
  commandAt: (index: number) => object | null | undefined,
): readonly Expected[] =>
  Array.from({ length }, (_, offset) => offset + 1).flatMap((index): Expected[] => {
    const command = commandAt(index);
    return command === undefined ? [] : [[index, stateOf(index <= committed), writtenBy(command)]];
  });

const inList = (commands: readonly (object | null)[], committed: number): readonly Expected[] =>
  inLog(commands.length, committed, (index) => commands[index - 1]);

const decided = (...values: readonly (string | null | undefined)[]): readonly Expected[] =>
  values.flatMap((value): Expected[] =>
    value == null ? [] : [['value', stateOf(value === values[0]), value]],
  );

const stored = (
  values: Iterable<readonly [string, string | Pick<Write, 'value'>]>,
): readonly Expected[] =>
  [...values].map(([key, each]) => [key, 'applied', typeof each === 'string' ? each : each.value]);

const siblings = (
  items: ReadonlyMap<string, { readonly versions: readonly Pick<Write, 'value'>[] }>,
): readonly Expected[] =>
  [...items].flatMap(([key, { versions }]) => stored(versions.map((each) => [key, each])));

const writes = (state: CopyState, list: readonly Write[]): readonly Expected[] =>
  list.map(({ key, value }) => [key, state, value]);

const requested = (
  commands: Iterable<{ readonly operation: object | null } | undefined>,
): readonly Expected[] =>
  [...commands].flatMap((each) =>
    each?.operation && 'value' in each.operation ? writes('held', [each.operation as Write]) : [],
  );

/** Replays a write-ahead log, which the copies do not read. */
const replayed = (
  log: readonly { kind: string; transaction: string; writes?: readonly Write[] }[],
): readonly Expected[] => {
  const [values, open] = [new Map<string, Write>(), new Map<string, readonly Write[]>()];
  for (const record of log) {
    const { kind, transaction } = record;
    if (record.writes) open.set(transaction, record.writes);
    if (kind === 'commit')
      for (const write of open.get(transaction) ?? []) values.set(write.key, write);
    if (kind === 'commit' || kind === 'abort') open.delete(transaction);
  }
  return [...stored(values), ...writes('locked', [...open.values()].flat())];
};

/** The slot, state and value of each copy, read from a server's raw variables with nothing from `teaching`. */
export const EXPECTED_COPIES: Readonly<Record<string, Oracle>> = {
  raft: oracle<typeof raft>(({ log, commitIndex }) =>
    inLog(log.length, commitIndex, (index) => log.at(index - 1)?.command),
  ),
  zab: oracle<typeof zab>(({ history, delivered }) => inList([...history], delivered)),
  'viewstamped-replication': oracle<typeof viewstampedReplication>(({ log, commitNumber }) =>
    inList([...log], commitNumber),
  ),
  'primary-backup': oracle<typeof primaryBackup>(({ log, stable }) =>
    inLog(log.length, stable, (index) => log.at(index)?.command),
  ),
  'chain-replication': oracle<typeof chainReplication>(({ copy, committed }) =>
    copy.history.map((each) => [each.sn, stateOf(each.sn <= committed), writtenBy(each)]),
  ),
  'multi-paxos': oracle<typeof multiPaxos>(({ accepted, decisions, log }) => [
    ...[...log.slice(0), ...decisions.values()].map(
      ({ slot, command }): Expected => [slot, 'applied', writtenBy(command)],
    ),
    ...[...accepted.values()]
      .filter(({ slot }) => slot > log.length && !decisions.has(slot))
      .map(({ slot, command }): Expected => [slot, 'held', writtenBy(command)]),
  ]),
  'chandra-toueg': oracle<typeof chandraToueg>(({ awaiting, delivered, estimate }) =>
    inList([...delivered, ...(awaiting === 'input' ? [] : estimate.batch)], delivered.length),
  ),
  nakamoto: oracle<typeof nakamoto>(({ self, tip, tree }) => {
    const chain = ancestry(tree, tip).toReversed();
    return inList(
      chain.map(({ commands }) => onlyWrite(commands)),
      chain.length - self.parameters.confirmations,
    );
  }),
  casper: oracle<typeof casper>(({ finalised, head, tree }) =>
    inList(
      chainAbove(tree, head, 0).map(({ transactions }) => onlyWrite(transactions)),
      finalised.height,
    ),
  ),
  pbft: oracle<typeof pbft>(({ done, executed, group, log, votes }) => [
    ...done
      .filter(({ number }, index) => done.length - index === executed - number + 1)
      .map(({ number, request }): Expected => [number, 'applied', writtenBy(request)]),
    ...[...log]
      .filter(([number]) => number > executed)
      .map(([number, { order, prepared, request }]): Expected => {
        const hasCommits = [...votes.values()].some(
          ({ assignment: { digest, number: voted, view }, commits }) =>
            voted === number &&
            view === order.of.view &&
            digest === order.of.digest &&
            commits.length >= group.quorum,
        );
        return [
          number,
          stateOf(hasCommits && prepared?.order.of.view === order.of.view),
          writtenBy(request),
        ];
      }),
  ]),
  paxos: oracle<typeof paxos>(({ accepted, chosen }) => decided(chosen?.value, accepted?.value)),
  'fast-paxos': oracle<typeof fastPaxos>(({ learned, vote }) =>
    decided(learned?.value, vote?.value),
  ),
  'randomised-consensus': oracle<typeof randomisedConsensus>(({ conclusions, decision, input }) =>
    decided(
      decision,
      decision ?? [...conclusions].findLast(({ action }) => action !== 'send')?.value ?? input,
    ),
  ),
  'byzantine-generals': oracle<typeof byzantineGenerals>(({ decision, received, role }) =>
    role === 'deliberating' ? decided(null, ...received.values()) : decided(decision),
  ),
  'two-generals': oracle<typeof twoGenerals>(({ decision, role }) =>
    role === 'preparing' ? decided(null, 'attack') : decided(decision),
  ),
  'two-phase-commit': oracle<typeof twoPhaseCommit>(({ coordinated, locks, prepared, values }) => [
    ...stored(values),
    ...[...locks].flatMap(([key, id]) =>
      writes(
        'locked',
        (prepared.get(id) ?? coordinated.get(id))?.writes.filter((each) => each.key === key) ?? [
          { key, value: 'unknown' },
        ],
      ),
    ),
  ]),
  'three-phase-commit': oracle<typeof threePhaseCommit>(({ log }) => replayed([...log])),
  'paxos-commit': oracle<typeof paxosCommit>(({ log, open }) => [
    ...replayed([...log]),
    ...[...open.values()].flatMap((each) => (each.isPrepared ? [] : writes('held', each.writes))),
  ]),
  spanner: oracle<typeof spanner>(({ prepared, versions }) => [
    ...stored([...versions].map(([key, list]) => [key, list.last?.value ?? ''])),
    ...prepared.flatMap((each) => writes('locked', each.writes)),
  ]),
  'transactional-replication': oracle<typeof transactionalReplication>(
    ({ active, copies, prepared }) => [
      ...stored(copies),
      ...[...active.values(), ...prepared.values()].flatMap((each) =>
        writes('locked', each.writes),
      ),
    ],
  ),
  dynamo: oracle<typeof dynamo>(({ hints, items }) => [
    ...siblings(items),
    ...[...hints.values()].flatMap(({ item, key }) =>
      item.versions
        .filter(({ dot }) => !items.get(key)?.versions.some((own) => isSameValue(own.dot, dot)))
        .map(({ value }): Expected => [key, 'held', value]),
    ),
  ]),
  'multi-master': oracle<typeof multiMaster>(({ items }) => siblings(items)),
  gossip: oracle<typeof gossip>(({ database }) => stored(database.entries)),
  'send-to-all': oracle<typeof sendToAll>(({ values }) => stored(values)),
  'cache-consistency': oracle<typeof cacheConsistency>(({ copies, queue, store }) => [
    ...stored(store),
    ...stored(copies),
    ...writes('held', queue),
  ]),
  crdt: oracle<typeof crdt>(({ heldBack, objects, self }) => [
    ...[...objects.values()].flatMap((object) => {
      const values = valuesOf(object, self.parameters);
      return stored(
        (object.family === 'Register' ? values : [values.join()]).map((value) => [
          object.key,
          value,
        ]),
      );
    }),
    ...heldBack.map(({ edit }): Expected => [edit.key, 'held', writtenBy({ operation: edit })]),
  ]),
  cops: oracle<typeof cops>(({ store, waiting }) => [...stored(store), ...writes('held', waiting)]),
  'partial-replication': oracle<typeof partialReplication>(({ store, waiting }) => [
    ...stored(store),
    ...writes('held', waiting),
  ]),
  'chain-reaction': oracle<typeof chainReaction>(({ puts, store, waiting }) => [
    ...stored(store),
    ...writes('held', [...waiting, ...puts.values()]),
  ]),
  'session-guarantees': oracle<typeof sessionGuarantees>(({ store, waiting }) => [
    ...stored(store),
    ...requested(waiting.values()),
  ]),
  'causal-broadcast': oracle<typeof causalBroadcast>(({ holdBack, log }) =>
    [...log, ...holdBack].map(({ value }, index) => [
      index + 1,
      stateOf(index < log.length),
      value,
    ]),
  ),
  'total-order-multicast': oracle<typeof totalOrderMulticast>(({ balance, delivered, queue }) => [
    ...stored([['balance', `${balance}`]]),
    ...[...delivered, ...queue].map(
      ({ update }, index): Expected => [index + 1, stateOf(index < delivered.length), update.label],
    ),
  ]),
  bimodal: oracle<typeof bimodal>(({ buffer, outputs }) =>
    [...outputs, ...buffer].flatMap(({ id, value }): Expected[] =>
      value === null
        ? []
        : [
            [
              `${id.sender}:${id.sequence}`,
              stateOf([...outputs].some((each) => isSameValue(each.id, id))),
              value,
            ],
          ],
    ),
  ),
  'mixed-consistency': oracle<typeof mixedConsistency>(({ balance, held, streams, votes }) => {
    const applied = Object.values(streams).flatMap((list) => [...list]);
    const accepted = Object.values(votes).flatMap((vote) => vote.accepted?.update ?? []);
    return [
      ['balance', 'applied', `${balance}`],
      ...[...applied, ...held, ...accepted].map(
        ({ amount, index, stream }, position): Expected => [
          stream.startsWith('n') ? `${stream}:${index}` : `slot ${index}`,
          stateOf(position < applied.length),
          amount > 0 ? `+${amount}` : amount < 0 ? `−${-amount}` : 'refused',
        ],
      ),
    ];
  }),
  'leader-election': oracle<typeof leaderElection>(({ leader }) =>
    stored([['leader', leader ?? '']]),
  ),
  snapshot: oracle<typeof snapshot>(({ balance }) => stored([['balance', `${balance}`]])),
  messages: oracle<typeof messages>(({ latest }) => stored([['Lamport', `${latest.lamport}`]])),
  'mutual-exclusion': oracle<typeof mutualExclusion>(({ hasToken, self }) =>
    hasToken && self.parameters.algorithm === 'ring' ? stored([['token', 'held']]) : [],
  ),
  'failure-detectors': oracle<typeof failureDetectors>(({ table }) =>
    stored([
      [
        'suspects',
        table.flatMap(({ id, suspectedBy }) => (suspectedBy.length > 0 ? id : [])).join(' '),
      ],
    ]),
  ),
  chord: oracle<typeof chord>(({ identifier, predecessor, role }) =>
    role === 'member' ? stored([['keys', `(${predecessor ?? '?'}, ${identifier}]`]]) : [],
  ),
  'generalized-paxos': oracle<typeof generalizedPaxos>(({ learned, store, vote }) => [
    ...stored(store.values),
    ...requested(
      vote.history
        .map(({ command }) => command)
        .filter(({ id }) => !learned.some(({ command }) => command.id === id)),
    ),
  ]),
  'multi-raft': oracle<typeof multiRaft>(({ rafts, shards }) =>
    [...shards].flatMap(([group, { applied, store }]) => [
      ...stored(store.values),
      ...requested(
        rafts
          .get(group)
          ?.log.slice(applied)
          .map((entry: GroupEntry) => entry.proposal) ?? [],
      ),
    ]),
  ),
  abd: oracle<typeof abd>(({ copies, operations }) => [
    ...stored([...copies].filter(([, { stamp }]) => stamp.count > 0)),
    ...[...operations.values()].flatMap(({ key, phase, write }) =>
      phase === 'query' && write ? writes('held', [{ key, value: write }]) : [],
    ),
  ]),
  'bracha-broadcast': oracle<typeof brachaBroadcast>(({ instances, self }) =>
    [...instances].flatMap(([page, numbered]) =>
      [...numbered].flatMap(([sequence, { delivered, echoes, readies }]): Expected[] => {
        const value = delivered ?? readies[self.id] ?? echoes[self.id];
        return value
          ? [[page.replace(/\/.*/, `:${sequence}`), stateOf(delivered !== null), value]]
          : [];
      }),
    ),
  ),
  aggregation: oracle<typeof aggregation>((node) => {
    const rounded = estimateOf(node)?.toFixed(node.self.peers.length < 25 ? 1 : 0);
    return stored([['estimate', rounded === undefined ? '?' : `${Number(rounded)}`]]);
  }),
  'clock-sync': oracle<typeof clockSync>(({ lastCorrectionMicros: micros, self }) => {
    if (self.id === 'n1' && self.parameters.algorithm !== 'berkeley')
      return stored([['clock', 'reference']]);
    return stored([['clock', micros === null ? 'uncorrected' : `moved ${formatOffset(micros)}`]]);
  }),
  swim: oracle<typeof swim>(({ entries, role }) => {
    if (role === 'expelled') return [];
    const lists = ['suspect', 'failed'].flatMap(
      (wanted) =>
        [...entries.values()]
          .flatMap(({ member, status }) => (status === wanted ? member : []))
          .sort()
          .join(' ') || [],
    );
    return stored((lists.length > 0 ? lists : ['']).map((list) => ['suspects', list]));
  }),
  calm: oracle<typeof calm>(({ inputs }) =>
    stored([...inputs].map((each) => [`${each.origin}:${each.sequence}`, formatInput(each)])),
  ),
  plumtree: oracle<typeof plumtree>(({ delivered }) =>
    stored(
      [...delivered].map(({ id, value }) => [
        `${id.origin}${id.generation ? `.${id.generation}` : ''}:${id.number}`,
        value,
      ]),
    ),
  ),
  leases: oracle<typeof leases>(({ holder, jobs, role, self, values }) => {
    if (self.id !== LOCK_SERVICE)
      return [
        ...stored(values),
        ...jobs.flatMap((job): Expected[] =>
          'key' in job.operation && job.operation.kind !== 'get'
            ? [[job.operation.key, 'held', writtenBy(job)]]
            : [],
        ),
      ];
    const status = holder ? `held by ${holder.worker}` : 'free';
    return stored([['lock', role === 'recovering' ? role : status]]);
  }),
  'concurrency-control': oracle<typeof concurrencyControl>(({ locks, queue, versions }) => [
    ...stored(
      new Map(versions.filter((each) => each.committedAt !== null).map((each) => [each.key, each])),
    ),
    ...versions
      .filter((each) => each.committedAt === null)
      .map(({ key, value, writer }): Expected => {
        const own = locks.filter(({ transaction }) => transaction.name === writer?.name);
        return [
          key,
          own.some((lock) => lock.isExclusive && lock.key === key) ? 'locked' : 'held',
          value,
        ];
      }),
    ...writes(
      'held',
      queue.filter((access) => access.type === 'write'),
    ),
  ]),
  'virtual-synchrony': oracle<typeof virtualSynchrony>(
    ({ inbox, outbox, replica, topicHistory }) => {
      const published = topicHistory.findLast(({ topicView }) => !topicView);
      return [
        ...stored(replica.entries),
        ...stored(published ? [['topics', published.label]] : []),
        ...[...outbox, ...inbox.held].flatMap(({ update: { action, key, value } }): Expected[] => {
          if (action === undefined) return [[key, 'held', value]];
          return action === 'publish' ? [['topics', 'held', `${key}: ${value}`]] : [];
        }),
      ];
    },
  ),
};
