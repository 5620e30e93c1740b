import { InvariantError } from '../../sim/scenario/errors.ts';
import { chapterIds, textIdOf } from '../chapters/library.ts';
import type { Exercise } from './exercise.ts';
import { failureTasks } from './failures/kinds.ts';
import { createRandom, type Generator } from './generator.ts';
import { DIAGRAM_PREFIX, titleOfExercise } from './titles.ts';
import { ruleBasedKinds } from './units/index.ts';

/** A kind of exercise. Assignments store only its ID and a seed, so a changed generator needs a new ID. */
export interface ExerciseKind {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  /** The protocols whose pages list it. Empty if it is about a general idea. */
  readonly protocols: readonly string[];
  /** The chapter that teaches it, and the anchor of the section with its worked example. */
  readonly chapter: string;
  readonly section: string;
  readonly load: () => Promise<Generator>;
}

/** The kinds whose answers are read from runs. */
const simulatedKinds: readonly Omit<ExerciseKind, 'title'>[] = [
  {
    id: 'retries',
    protocols: ['send-to-all'],
    summary: 'Follow a retried request through lost requests and lost replies.',
    chapter: 'system-models',
    section: 'remote-procedure-calls-and-retries',
    load: async () => (await import('./kinds/retries.ts')).retries,
  },
  {
    id: 'bully-election',
    protocols: ['leader-election'],
    summary: 'Follow the bully algorithm while two servers are down.',
    chapter: 'failure-detection',
    section: 'counting-election-messages',
    load: async () => (await import('./kinds/bully-election.ts')).bullyElection,
  },
  {
    id: 'clock-offset',
    protocols: ['clock-sync'],
    summary: 'Compute the delay, the offset and its error bound from NTP’s four timestamps.',
    chapter: 'time',
    section: 'synchronising-clocks',
    load: async () => (await import('./kinds/clock-offset.ts')).clockOffset,
  },
  {
    id: 'vector-clocks',
    protocols: ['messages'],
    summary: 'Give events their timestamps, and tell ordered events from concurrent ones.',
    chapter: 'time',
    section: 'assigning-timestamps',
    load: async () => (await import('./kinds/vector-clocks.ts')).vectorClocks,
  },
  {
    id: 'ricart-agrawala',
    protocols: ['mutual-exclusion'],
    summary: 'Follow three concurrent requests through the Ricart–Agrawala algorithm.',
    chapter: 'time',
    section: 'mutual-exclusion',
    load: async () => (await import('./kinds/ricart-agrawala.ts')).ricartAgrawala,
  },
  {
    id: 'hold-back',
    protocols: ['causal-broadcast'],
    summary: 'Apply the delivery rule of causal broadcast to messages that arrive out of order.',
    chapter: 'broadcast',
    section: 'tracing-a-hold-back-queue',
    load: async () => (await import('./kinds/hold-back.ts')).holdBack,
  },
  {
    id: 'agreed-priorities',
    protocols: ['total-order-multicast'],
    summary: 'Follow the proposals for three concurrent multicasts in the Isis algorithm.',
    chapter: 'broadcast',
    section: 'total-order-without-a-sequencer',
    load: async () => (await import('./kinds/agreed-priorities.ts')).agreedPriorities,
  },
  {
    id: 'failover',
    protocols: ['primary-backup'],
    summary: 'Count the acknowledged writes that four replication policies lose.',
    chapter: 'replication',
    section: 'counting-lost-writes',
    load: async () => (await import('./kinds/failover.ts')).failover,
  },
  {
    id: 'linearizable',
    protocols: [],
    summary: 'Judge a history of reads and writes against two consistency models.',
    chapter: 'consistency',
    section: 'checking-a-history',
    load: async () => (await import('./kinds/linearizable.ts')).linearizable,
  },
  {
    id: 'quorums',
    protocols: ['dynamo'],
    summary: 'Find out when a read can miss a write, and how many crashes a quorum survives.',
    chapter: 'quorums',
    section: 'choosing-n-r-and-w',
    load: async () => (await import('./kinds/quorums.ts')).quorums,
  },
  {
    id: 'chord-lookup',
    protocols: ['chord'],
    summary:
      'Fill in a finger table, and route a lookup to the node that is responsible for its key.',
    chapter: 'quorums',
    section: 'finding-a-key-with-chord',
    load: async () => (await import('./kinds/chord-lookup.ts')).chordLookup,
  },
  {
    id: 'set-merge',
    protocols: ['crdt'],
    summary: 'Resolve concurrent insertions and removals in two kinds of CRDT.',
    chapter: 'eventual-consistency',
    section: 'merging-two-sets',
    load: async () => (await import('./kinds/set-merge.ts')).setMerge,
  },
  {
    id: 'serial-order',
    protocols: ['concurrency-control'],
    summary: 'Draw precedence graphs, and find the equivalent serial order.',
    chapter: 'transactions',
    section: 'conflict-serializability',
    load: async () => (await import('./kinds/transactions/serial-order.ts')).serialOrder,
  },
  {
    id: 'recoverability',
    protocols: ['concurrency-control'],
    summary: 'Classify schedules as recoverable, cascadeless or strict.',
    chapter: 'transactions',
    section: 'recoverable-cascadeless-and-strict-schedules',
    load: async () => (await import('./kinds/transactions/recoverability.ts')).recoverability,
  },
  {
    id: 'deadlocks',
    protocols: ['concurrency-control'],
    summary: 'Follow lock requests into a deadlock, and under wait-die and wound-wait.',
    chapter: 'transactions',
    section: 'deadlocks',
    load: async () => (await import('./kinds/transactions/deadlocks.ts')).deadlocks,
  },
  {
    id: 'timestamp-ordering',
    protocols: ['concurrency-control'],
    summary: 'Keep the read and write timestamps of timestamp ordering.',
    chapter: 'transactions',
    section: 'timestamp-ordering',
    load: async () =>
      (await import('./kinds/transactions/timestamp-ordering.ts')).timestampOrdering,
  },
  {
    id: 'optimistic-validation',
    protocols: ['concurrency-control'],
    summary: 'Apply backward validation to four concurrent transactions.',
    chapter: 'transactions',
    section: 'optimistic-validation',
    load: async () => (await import('./kinds/transactions/validation.ts')).optimisticValidation,
  },
  {
    id: 'snapshot-isolation',
    protocols: ['concurrency-control'],
    summary: 'Predict reads, aborts and write skew under snapshot isolation.',
    chapter: 'transactions',
    section: 'snapshot-isolation-and-write-skew',
    load: async () => (await import('./kinds/transactions/validation.ts')).snapshotIsolation,
  },
  {
    id: 'commit-timeout',
    protocols: ['two-phase-commit'],
    summary: 'Decide what each participant in two-phase commit does after the coordinator crashes.',
    chapter: 'atomic-commit',
    section: 'cooperative-termination',
    load: async () => (await import('./kinds/commit-timeout.ts')).commitTimeout,
  },
  {
    id: 'commit-wait',
    protocols: ['spanner'],
    summary: 'Apply Spanner’s rules for commit timestamps, commit wait and snapshot reads.',
    chapter: 'atomic-commit',
    section: 'spanner-and-commit-wait',
    load: async () => (await import('./kinds/commit-wait.ts')).commitWait,
  },
  {
    id: 'paxos-value',
    protocols: ['paxos', 'multi-paxos'],
    summary: 'Work out from the acceptors’ state what the next ballot can propose.',
    chapter: 'paxos',
    section: 'which-value-must-a-proposer-adopt',
    load: async () => (await import('./kinds/paxos-value.ts')).paxosValue,
  },
  {
    id: 'election',
    protocols: ['raft'],
    summary: 'Apply Raft’s voting rule to five logs.',
    chapter: 'raft',
    section: 'who-can-win-an-election',
    load: async () => (await import('./kinds/election.ts')).election,
  },
  {
    id: 'log-repair',
    protocols: ['raft'],
    summary: 'Follow Raft’s consistency check until two logs match.',
    chapter: 'raft',
    section: 'repairing-a-follower-s-log',
    load: async () => (await import('./kinds/log-repair.ts')).logRepair,
  },
  {
    id: 'safe-to-apply',
    protocols: ['raft'],
    summary: 'Find the entries that no future Raft leader can overwrite.',
    chapter: 'raft',
    section: 'which-entries-are-safe',
    load: async () => (await import('./kinds/safe-to-apply.ts')).safeToApply,
  },
  {
    id: 'view-change',
    protocols: ['viewstamped-replication'],
    summary: 'Follow a view change in Viewstamped Replication.',
    chapter: 'reconfiguration',
    section: 'view-changes',
    load: async () => (await import('./kinds/reconfiguration/view-change.ts')).viewChange,
  },
  {
    id: 'single-change',
    protocols: ['raft'],
    summary: 'Apply both conditions for a single-server change in Raft.',
    chapter: 'reconfiguration',
    section: 'adding-or-removing-one-server',
    load: async () => (await import('./kinds/reconfiguration/single-change.ts')).singleChange,
  },
  {
    id: 'joint-consensus',
    protocols: ['raft'],
    summary: 'Count the old and the new majority during a membership change.',
    chapter: 'reconfiguration',
    section: 'joint-consensus',
    load: async () => (await import('./kinds/reconfiguration/joint-consensus.ts')).jointConsensus,
  },
  {
    id: 'zab-recovery',
    protocols: ['zab'],
    summary: 'Select a history, truncate the others and number the next write.',
    chapter: 'reconfiguration',
    section: 'zab-and-primary-order',
    load: async () => (await import('./kinds/reconfiguration/zab-recovery.ts')).zabRecovery,
  },
  {
    id: 'zookeeper-reads',
    protocols: ['zab'],
    summary: 'Predict reads at ZooKeeper servers that lag behind.',
    chapter: 'reconfiguration',
    section: 'zookeeper',
    load: async () => (await import('./kinds/reconfiguration/zookeeper-reads.ts')).zookeeperReads,
  },
  {
    id: 'lock-queue',
    protocols: ['zab', 'leases'],
    summary: 'Follow ZooKeeper’s lock recipe and its fencing tokens as sessions expire.',
    chapter: 'reconfiguration',
    section: 'locks-leases-and-fencing',
    load: async () => (await import('./kinds/reconfiguration/lock-queue.ts')).lockQueue,
  },
  {
    id: 'range-availability',
    protocols: ['multi-raft'],
    summary: 'Find the Raft groups that survive crashes and a partition.',
    chapter: 'reconfiguration',
    section: 'many-groups-multi-raft',
    load: async () =>
      (await import('./kinds/reconfiguration/range-availability.ts')).rangeAvailability,
  },
  {
    id: 'oral-messages',
    protocols: ['byzantine-generals'],
    summary: 'Run the oral messages algorithm with one traitor, or two.',
    chapter: 'byzantine-faults',
    section: 'the-oral-messages-algorithm',
    load: async () => (await import('./kinds/oral-messages.ts')).oralMessages,
  },
];

const titleOf = (id: string): string => {
  const title = titleOfExercise(id);
  if (title === undefined) throw new InvariantError(`Add the title of ${id} to titles.ts.`);
  return title;
};

/** The kinds of exercise, in the order of their chapters. */
export const exerciseKinds: readonly ExerciseKind[] = chapterIds.flatMap((id) =>
  [...simulatedKinds, ...ruleBasedKinds]
    .filter(({ chapter }) => chapter === id)
    .map((kind) => ({ ...kind, title: titleOf(kind.id) })),
);

/** The tasks that unit checks add. Each is taught in the section of the kind that it follows. */
export const taskKinds = failureTasks.flatMap((task) =>
  exerciseKinds.filter(({ id }) => id === task.follows).map((kind) => ({ ...kind, ...task })),
);

/** Returns a listed kind of exercise, a task, or the kind that asks about the diagram in its ID. */
export const findExerciseKind = (id: string): ExerciseKind | undefined =>
  id.startsWith(DIAGRAM_PREFIX)
    ? {
        id,
        title: titleOf(id),
        protocols: [],
        summary: 'Give the events their timestamps, compare them and judge a cut.',
        chapter: 'time',
        section: 'assigning-timestamps',
        load: async () =>
          (await import('./kinds/own-diagram.ts')).ownDiagram(id.slice(DIAGRAM_PREFIX.length)),
      }
    : [...exerciseKinds, ...taskKinds].find((each) => each.id === id);

/** Returns a kind of exercise that the code itself names. */
export const exerciseKindOf = (id: string): ExerciseKind => {
  const kind = findExerciseKind(id);
  if (kind === undefined) throw new InvariantError(`There is no exercise ${id}.`);
  return kind;
};

/** Returns the address of the worked example for a kind of exercise. */
export const workedExampleAddress = ({ chapter, section }: ExerciseKind): string =>
  `#/chapter/${textIdOf(chapter, section)}?section=${section}`;

const MAX_DRAWS = 100_000;

/** Generates the exercise for a kind and a seed, or returns null for an unknown kind. */
export const generateExercise = async (kind: string, seed: number): Promise<Exercise | null> => {
  const generate = await findExerciseKind(kind)?.load();
  if (generate === undefined) return null;
  const random = createRandom(kind, seed);
  const variant = random.integer(0, 59);
  for (let draws = 0; draws < MAX_DRAWS; draws++) {
    const exercise = await generate(random, variant);
    if (exercise !== null) return exercise;
  }
  throw new InvariantError(`Seed ${seed} gives no ${kind} exercise.`);
};
