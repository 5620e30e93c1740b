import {
  coverageChecks,
  defineProperties,
  formatList,
  fullQuorum,
  fullyConnected,
  keyPlace,
  type Monitor,
  type MonitorSetup,
  monitorsOf,
  type NodeId,
  operationIdOf,
  stableFacts,
  terminationLiveness,
  type Violation,
  violation,
} from '../../../kit/internal.ts';
import { homeOf, MANAGER } from '../algorithm/keys.ts';
import { globalWaits } from '../algorithm/manager.ts';
import { databaseNode } from '../algorithm/node.ts';
import type { ScheduleEntry, Server, Transaction } from '../algorithm/state.ts';
import { oldestTimestampOf } from '../algorithm/transactions.ts';
import { pathsFrom, waitPaths } from '../algorithm/waits.ts';
import { cite, type Parameters } from '../paper.ts';
import { type Dependency, dependenciesOf, findLostUpdate, hasRead } from './dependencies.ts';

export const statements = defineProperties('concurrency-control', cite, {
  serializability: {
    title: 'Conflict serializability',
    section: '§2.3',
    claim: 'The serialization graph of the committed transactions has no cycle.',
    cases: { noun: 'committed transaction', result: 'no cycle among them' },
  },
  'no-dirty-reads': {
    title: 'No dirty reads',
    section: '§1.2',
    claim: 'No transaction reads a value that another has written but not committed.',
    cases: { noun: 'read', result: 'none of another’s uncommitted write' },
  },
  'no-lost-updates': {
    title: 'No lost updates',
    section: '§1.3',
    claim:
      'A committed transaction that reads a key and then writes it does not overwrite another committed write that it has not seen.',
    cases: { noun: 'committed read-modify-write', result: 'no update lost' },
  },
  'no-read-skew': {
    title: 'No read skew',
    section: '§1.3',
    claim:
      'The reads of a committed transaction come either all before or all after the writes of another committed transaction.',
    cases: { noun: 'committed reader', result: 'each with a consistent view' },
  },
  liveness: {
    title: 'No lasting deadlock',
    section: '§3.4',
    claim:
      'While all servers are connected, every step is answered, unless it waits for a transaction whose client has yet to send its next step.',
  },
});

/** No transaction that ends after this commit began before `oldestTimestamp`. */
interface Commit {
  readonly transaction: Transaction;
  readonly oldestTimestamp: number;
}

const aboutCommits = monitorsOf(
  'always',
  stableFacts<Server, Commit>({
    read: databaseNode.read,
    decides: (_node, before, after) =>
      before === null || before.ended === after.ended
        ? []
        : after.ended
            .filter((each) => each.status === 'committed' && !before.ended.includes(each))
            .map((transaction) => ({ transaction, oldestTimestamp: oldestTimestampOf(after) })),
  }),
);

const aboutReads = monitorsOf(
  'always',
  stableFacts<Server, ScheduleEntry>({
    read: databaseNode.read,
    decides: (_node, before, after) =>
      before === null || before.schedule === after.schedule
        ? []
        : after.schedule.filter(
            (each) =>
              each.event === 'done' &&
              each.access?.type === 'read' &&
              !before.schedule.includes(each),
          ),
  }),
);

const isRecent = ({ committedAt }: Transaction, { oldestTimestamp }: Commit): boolean =>
  (committedAt ?? 0) > oldestTimestamp;

/** Returns each key's last writer, given the order of commits. It still matters, because a disk can lose its write. */
const lastWritersOf = (committed: readonly Transaction[]): ReadonlySet<Transaction> =>
  new Set(
    new Map(
      committed.flatMap((each) => each.writes.map(({ key }) => [key, each] as const)),
    ).values(),
  );

/** Tests each committed transaction against those that it overlapped and the last writers, both ways round. */
const amongPairs =
  (label: string, findViolation: (first: Transaction, second: Transaction) => string | null) =>
  () => {
    let recent: readonly Transaction[] = [];
    return (commit: Commit): Violation | null => {
      const { transaction } = commit;
      const [found = null] = recent.flatMap((other) => {
        const sentence = findViolation(transaction, other) ?? findViolation(other, transaction);
        return sentence === null
          ? []
          : violation([MANAGER], sentence, label, [
              { node: other.client },
              { node: transaction.client },
            ]);
      });
      const writers = lastWritersOf([...recent, transaction]);
      recent = [...recent, transaction].filter(
        (each) => isRecent(each, commit) || writers.has(each),
      );
      return found;
    };
  };

const describeDependency = (first: string, second: string, { key, kind }: Dependency): string => {
  if (kind === 'rw') return `${first} read ${key} without seeing ${second}’s write`;
  return `${second} ${kind === 'wr' ? 'read' : 'wrote'} ${key} after ${first} wrote it`;
};

/** Keeps the serialization graph, without the transactions that no future cycle can reach. */
const acyclicity = () => {
  const vertices = new Map<string, { transaction: Transaction; edges: Map<string, Dependency> }>();
  const successorsOf = (name: string) => vertices.get(name)?.edges.keys() ?? [];
  return (commit: Commit): Violation | null => {
    const { transaction } = commit;
    const edges = new Map<string, Dependency>();
    for (const [name, other] of vertices) {
      const [[outgoing], [incoming]] = [
        dependenciesOf(transaction, other.transaction),
        dependenciesOf(other.transaction, transaction),
      ];
      if (outgoing) edges.set(name, outgoing);
      if (incoming) other.edges.set(transaction.name, incoming);
    }
    vertices.set(transaction.name, { transaction, edges });
    const cycle = pathsFrom(transaction.name, successorsOf).get(transaction.name);
    if (cycle !== undefined) {
      const reasons = cycle.flatMap((name, index) => {
        const next = cycle[index + 1] ?? transaction.name;
        const dependency = vertices.get(name)?.edges.get(next);
        return dependency ? describeDependency(name, next, dependency) : [];
      });
      return violation(
        [MANAGER],
        `The serialization graph has the cycle ${[...cycle, transaction.name].join(' → ')}: ${formatList(reasons)}.`,
        'No serial order fits these transactions',
        cycle
          .toReversed()
          .flatMap((name) => vertices.get(name)?.transaction.client ?? [])
          .map((node) => ({ node })),
      );
    }
    const kept = new Set(
      [...vertices].flatMap(([name, each]) => (isRecent(each.transaction, commit) ? name : [])),
    );
    for (const name of kept) for (const next of successorsOf(name)) kept.add(next);
    for (const { name } of lastWritersOf([...vertices.values()].map((each) => each.transaction)))
      kept.add(name);
    for (const names of [vertices, ...[...vertices.values()].map((each) => each.edges)])
      for (const name of names.keys()) if (!kept.has(name)) names.delete(name);
    return null;
  };
};

const describeOpenCycle = ({ active, ended }: Server): string | null => {
  const all = [...active, ...ended.filter(({ status }) => status === 'committed')];
  const successorsOf = (name: string): readonly string[] => {
    const first = all.find((each) => each.name === name);
    return all.flatMap((each) =>
      first && each !== first && dependenciesOf(first, each).length > 0 ? each.name : [],
    );
  };
  for (const { name } of active) {
    const cycle = pathsFrom(name, successorsOf).get(name);
    if (cycle !== undefined)
      return `the serialization graph has the cycle ${[...cycle, name].join(' → ')}, so one of its open transactions must abort`;
  }
  return null;
};

/** Keeps a monitor pending while a cycle includes a transaction that could still abort. */
const withOpenCycles = (monitor: Monitor): Monitor => ({
  ...monitor,
  watch: Object.assign<Monitor['watch'], object>(
    (setup) => {
      const inner = monitor.watch(setup);
      return Object.assign<typeof inner, typeof inner>((record) => {
        const server = record.node === MANAGER ? databaseNode.read(record.after) : null;
        if (server !== null && server.schedule !== databaseNode.read(record.before)?.schedule)
          inner.tally?.setPending(record, describeOpenCycle(server));
        return inner(record);
      }, inner);
    },
    { relevance: monitor.watch.relevance },
  ),
});

const describeDirtyRead = (
  { name, versions = [] }: ScheduleEntry,
  nodes: readonly NodeId[],
): Violation | null => {
  const dirty = versions.find(
    ({ committedAt, writer }) => committedAt === null && writer?.name !== name,
  );
  return dirty
    ? violation(
        [MANAGER],
        `${name} read ${dirty.key}=${dirty.value}, which ${dirty.writer?.name} had not committed.`,
        'An uncommitted value was read',
        [{ node: homeOf({ id: MANAGER, peers: nodes }, dirty.key), place: keyPlace(dirty.key) }],
      )
    : null;
};

const describeLostUpdate = (writer: Transaction, other: Transaction): string | null => {
  const lost = findLostUpdate(writer, other);
  return lost
    ? `${writer.name} read ${lost.key}, and then overwrote ${other.name}’s ${lost.key}=${lost.value} without having seen it.`
    : null;
};

const describeReadSkew = (reader: Transaction, writer: Transaction): string | null => {
  const seen = dependenciesOf(writer, reader).find(({ kind }) => kind === 'wr');
  const missed = dependenciesOf(reader, writer).find(({ kind }) => kind === 'rw');
  return seen && missed
    ? `${reader.name} read ${missed.key} from before ${writer.name}’s write, and ${seen.key}${seen.key === missed.key ? ' again' : ''} from after it.`
    : null;
};

/** Returns the steps in progress that do not depend on an idle client. */
const owedSteps = (server: Server): readonly string[] => {
  const waits = globalWaits(server);
  const idle = server.active.filter(({ step }) => step === null);
  return server.active.flatMap(({ name, step }) => {
    if (step === null) return [];
    const awaited = waitPaths(waits, name);
    return idle.some((each) => awaited.has(each.name))
      ? []
      : `the end of ${name}’s ${step.access.type} (${operationIdOf(step.request)})`;
  });
};

/** The deadline allows for this many commands ahead of a step, each with one retransmission. */
const TURNS = 30;

const retryIntervalOf = (run: Pick<MonitorSetup, 'parameters'>): number =>
  (run.parameters as Parameters).retryInterval; // the protocol's own parameters

/** The safety and liveness properties. */
export const properties: readonly Monitor[] = [
  withOpenCycles(aboutCommits({ ...statements.serializability, isCase: () => true }, acyclicity)),
  aboutReads(
    { ...statements['no-dirty-reads'], isCase: () => true },
    ({ nodes }) =>
      (entry) =>
        describeDirtyRead(entry, nodes),
  ),
  aboutCommits(
    {
      ...statements['no-lost-updates'],
      isCase: ({ transaction }) => transaction.writes.some((write) => hasRead(transaction, write)),
    },
    amongPairs('An update was lost', describeLostUpdate),
  ),
  aboutCommits(
    { ...statements['no-read-skew'], isCase: ({ transaction }) => transaction.reads.length > 0 },
    amongPairs('Reads mix old and new data', describeReadSkew),
  ),
  terminationLiveness(statements.liveness, {
    read: databaseNode.read,
    waitsFor: owedSteps,
    countsRequests: true,
    needs: ({ nodes }) => [fullyConnected(fullQuorum(nodes))],
    within: (run) => TURNS * retryIntervalOf(run),
    patience: retryIntervalOf,
  }),
];

/** Events that show that a run exercised the protocol. */
export const coverage = coverageChecks('concurrency-control', cite, {
  waits: {
    title: 'A step waits for a lock',
    section: '§3.2',
    claim: 'A data server delays a read or write until another transaction ends.',
    note: 'wait',
  },
});
