import { isRead } from '../../sim/clients/operation.ts';
import { operationsAfter } from '../../sim/clients/operations-log.ts';
import { findStore } from '../../sim/data/find-store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Monitor } from '../../sim/protocol/monitor.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { MonitorFinding, Run } from '../../sim/run/run.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { type CheckResult, toCheckResult } from '../check-result.ts';
import { count } from '../describe.ts';
import { nothingToCheck } from '../evidence.ts';
import { type HistoryOperation, splitMultiKeyReads } from '../history.ts';
import { storeOf } from '../replicas/replica-history.ts';
import { detectsLostWrites, guarantorOf } from '../run/guarantees.ts';
import { clientHistoryOf } from '../run/run-history.ts';
import { describeLeftOut } from '../verdict.ts';
import type { CopyReader, ServerStorageSnapshot } from './copies.ts';
import { describeDiscardedWrite } from './discarded-write.ts';
import { DurabilityWatch } from './durability-watch.ts';
import { findLostWrites, judgeLostWrites, type ReplicaState } from './lost-writes.ts';
import { searchOtherVariables, searchServer } from './search-server.ts';
import { writtenValues } from './written-values.ts';

/** The parts of a run needed to detect lost writes. */
type ReadableRun = Pick<
  Run,
  'protocol' | 'scenario' | 'world' | 'operations' | 'eventCount' | 'nowMicros' | 'broken'
> &
  Partial<Pick<Run, 'records'>>;

/**
 * Converts a replica to a string store. An array is read as key-value pairs, or as one list of pairs
 * for each compared field.
 */
export const toStore = (
  { comparedFields }: Pick<Protocol, 'comparedFields'>,
  replica: unknown,
  id: string,
): ReplicaState['store'] =>
  Array.isArray(replica)
    ? Object.fromEntries(
        (comparedFields === undefined ? replica : replica.flat()).flatMap((entry: unknown) =>
          Array.isArray(entry) && entry[1] !== null ? [[String(entry[0]), String(entry[1])]] : [],
        ),
      )
    : storeOf(replica, id);

/** Returns a server's declared store, or null if it has none. A crashed server keeps its last one. */
const declaredStoreOf = (
  protocol: Protocol,
  { id, state }: ServerStorageSnapshot,
): ReplicaState | null => {
  const { replica, stores } = protocol.describeNode(state);
  if (stores === undefined && replica === undefined) return null;
  const found =
    protocol.comparedFields && findStore(Object(state.context), protocol.comparedFields);
  const store = stores ?? { ...toStore(protocol, replica, id), ...Object.fromEntries(found ?? []) };
  return { replica: id, store };
};

/** Returns whether a monitor's findings bear on `no-lost-writes`. */
export const isAboutDurability = (monitor: Monitor): boolean =>
  monitor.about === 'acknowledged-writes' ||
  detectsLostWrites(monitor) ||
  monitor.detectsFork === true;

/** Returns the finding by which a monitor shows that an acknowledged write was discarded. */
const reportedLossOf = ({
  broken,
  eventCount,
  operations,
  protocol,
}: ReadableRun): MonitorFinding | undefined => {
  const findings = broken.filter(({ atEvent }) => atEvent < eventCount);
  if (protocol.monitors.some(detectsLostWrites))
    return findings.find(({ monitor }) => detectsLostWrites(monitor));
  // These monitors also object when the discarded entry is a no-op or was never acknowledged.
  const suspected = findings.filter(({ monitor }) => monitor.about === 'acknowledged-writes');
  const losses = suspected.flatMap((finding) =>
    operationsAfter(operations, eventCount)
      .filter(
        ({ id, operation, outcome }) =>
          outcome === 'ok' &&
          !isRead(operation.kind) &&
          (finding.violation.discarded?.includes(id) ?? true),
      )
      // A reply can still be in flight when its write is discarded. Durability holds until it arrives.
      .map(({ completedAtMicros, completedByEvent }) => ({
        ...finding,
        atEvent: Math.max(finding.atEvent, completedByEvent ?? 0),
        atMicros: Math.max(finding.atMicros, completedAtMicros ?? 0),
      })),
  );
  return losses.sort((a, b) => a.atEvent - b.atEvent)[0];
};

/** Returns whether the replicas have been connected and idle for long enough to converge. */
const isSettled = ({
  nowMicros,
  operations,
  eventCount,
  scenario,
  world,
}: ReadableRun): boolean => {
  const isRecent = (micros: Micros | null): boolean =>
    micros === null || (micros <= nowMicros && nowMicros - micros < SETTLING_MICROS);
  const servers = world.nodeIds.filter((id) => world.node(id).kind === 'server');
  return (
    world.cutLinks().length === 0 &&
    !world.isHolding &&
    servers.every((id) => ['up', 'removed'].includes(world.node(id).status)) &&
    servers.every((from) =>
      servers.every((to) => from === to || world.linkSettings(from, to).loss === 0),
    ) &&
    !scenario.script.some(({ atMicros }) => isRecent(atMicros)) &&
    !operationsAfter(operations, eventCount).some(
      ({ completedAtMicros, operation }) => !isRead(operation.kind) && isRecent(completedAtMicros),
    )
  );
};

const SETTLING_MICROS: Micros = 5_000_000;

const replay = ({ eventCount, protocol, records, scenario }: ReadableRun): DurabilityWatch => {
  const watch = new DurabilityWatch(protocol, scenario);
  for (const record of records?.between(0, eventCount) ?? []) watch.observe(record);
  return watch;
};

type Violated = Extract<CheckResult, { kind: 'violated' }>;

/** Returns the writes that a server has queued for another, or holds back, as if it had applied them. */
const queuedIn = (
  reader: CopyReader,
  copy: ServerStorageSnapshot,
  writes: readonly HistoryOperation[],
): readonly ReplicaState[] => {
  const running = reader.asRunning(copy) ?? copy;
  const held = reader.heldBy(running);
  const queuedValuesOf = (key: string): readonly string[] => {
    const pending = reader.pendingValuesOf(running, key);
    if (pending !== undefined) return pending;
    const listed = held.writes.flatMap((each) =>
      each.key === key && !each.isApplied ? (each.value ?? []) : [],
    );
    if (held.coverage === 'all') return listed;
    const isUndeclared = held.coverage === 'none';
    if (isUndeclared && reader.hasAppliedAll(running) && reader.valueOf(running, key)?.value)
      return [];
    const search = { key, writes, isInStore: true, isOnlyKey: false };
    const stored = searchServer(copy, search);
    const found = writes
      .filter(({ operation }) => operation.key === key)
      .flatMap((write) => {
        const values = searchOtherVariables(reader, running, write, search) ?? stored;
        return [...writtenValues([write])].filter((value) => values.has(value));
      });
    return [...new Set(isUndeclared ? found : [...listed, ...found])];
  };
  const keys = new Set(
    writes.flatMap(({ operation }) => (operation.kind === 'put' ? operation.key : [])),
  );
  return [...keys].flatMap((key) =>
    queuedValuesOf(key).map((value) => ({ replica: copy.id, store: { [key]: value } })),
  );
};

type Watched = ReturnType<DurabilityWatch['result']>;

/** Finds the writes that the final reads miss and that no surviving server's store reflects. */
const missedByReads = (run: ReadableRun, { read, reader, survivors, unmerged }: Watched) => {
  const { broken, eventCount, operations, protocol } = run;
  // After a fork, a copy on the other branch will never reach the replicas that serve reads.
  const isForked = broken.some(
    ({ atEvent, monitor }) => atEvent < eventCount && monitor.detectsFork,
  );
  // Until a counter's replicas have merged, n1 may read 1 and n2 read 2 although additions of 1 and 2 are both
  // safe. Such keys are left to the watch, which looks for each addition separately.
  const history = splitMultiKeyReads(clientHistoryOf(operations, eventCount) ?? []).filter(
    ({ operation }) => isForked || !unmerged.includes(operation.key),
  );
  const unread = findLostWrites(history).map(({ write }) => write);
  if (unread.length === 0) return { ids: [], verdict: null };
  const stores = survivors.flatMap((copy) => declaredStoreOf(protocol, copy) ?? []);
  // A read that misses a write proves no loss, since it may only be stale. So a key is judged only if there is a
  // store to look in, and the fields that a user lists in `replicas` may not contain one.
  const hasStore = ({ operation: { key } }: HistoryOperation): boolean =>
    stores.some(({ store }) => !protocol.listsVariables || Object.hasOwn(store, key));
  const judged = isForked ? history : history.filter(hasStore);
  const queues = isSettled(run) ? [] : survivors.flatMap((copy) => queuedIn(reader, copy, unread));
  const readable = [...new Set(unread.map(({ operation }) => operation.key))].flatMap((key) =>
    read(key).flatMap(({ value }) =>
      value === null ? [] : { replica: '', store: { [key]: value } },
    ),
  );
  const copies = isForked ? [] : [...stores, ...queues, ...readable];
  const verdict = toCheckResult(judgeLostWrites(judged, copies), operations);
  return {
    ids: findLostWrites(judged, copies).map(({ write }) => write.id),
    verdict: verdict.kind === 'violated' ? verdict : null,
  };
};

const verdictWithoutLoss = ({ protocol, scenario }: ReadableRun, watched: Watched): CheckResult => {
  const { acknowledged, doubt, hasRewrites, unchecked } = watched;
  if (acknowledged === 0) return toCheckResult(nothingToCheck('no write was acknowledged'));
  if (doubt !== null) return { kind: 'undecided', pending: doubt };
  // A monitor that detects lost writes follows every write, whatever its kind.
  if (unchecked.length > 0 && !protocol.monitors.some(detectsLostWrites))
    return { kind: 'doesNotApply', reason: describeLeftOut(unchecked), unjudged: 'partial' };
  // Last writer wins discards an acknowledged write without violating this property.
  const mayDiscard =
    hasRewrites && guarantorOf(protocol, 'linearizable', parametersOf(protocol, scenario)) === null;
  const finding = mayDiscard
    ? (describeDiscardedWrite(protocol, watched) ??
      'kept, overwritten or discarded in favour of another write')
    : 'none lost';
  const text = `${count(acknowledged, 'acknowledged write')}, ${finding}`;
  return { kind: 'holds', evidence: { count: acknowledged, text } };
};

/** The acknowledged writes that are lost at one moment. */
export interface LostWrites {
  readonly count: number;
  readonly ids: readonly string[];
  readonly verdict: CheckResult;
  /** By ID, a clause on how a write was lost, where that is known. */
  readonly causes: ReadonlyMap<string, string>;
  /** The servers whose copies count, because no newer leader overrules them. */
  readonly survivors: readonly NodeId[];
}

/**
 * Counts and judges the acknowledged writes lost up to the moment shown. A write is lost if it is rolled back, or if
 * no surviving copy reflects it or a write that may have replaced it. A stale read alone is no loss.
 *
 * @param watch has observed the run up to that moment; by default the run is replayed
 */
export const lostWritesOf = (
  run: ReadableRun,
  watch: DurabilityWatch = replay(run),
): LostWrites => {
  const watched = watch.result({
    diskOf: (server) => run.world.node(server).durable,
    isSettled: isSettled(run),
    nowMicros: run.nowMicros,
    messages: () => run.world.messages(),
  });
  const { losses } = watched;
  const survivors = watched.survivors.map(({ id }) => id);
  const missed = missedByReads(run, watched);
  const reported = reportedLossOf(run);
  const found: Violated[] = losses.map(({ cause: _cause, isOverdue, ...loss }) => ({
    kind: 'violated',
    ...loss,
    ...(isOverdue && { atEvent: null }),
  }));
  if (reported !== undefined) {
    const { atEvent, atMicros, violation } = reported;
    const { sentence } = violation;
    found.unshift({ kind: 'violated', operations: [], sentence, atEvent, atMicros });
  }
  if (missed.verdict !== null) found.push(missed.verdict);
  const [first] = found.sort((a, b) => a.atMicros - b.atMicros);
  const causes = new Map(losses.map(({ cause, operations: [id = ''] }) => [id, cause]));
  if (first === undefined)
    return {
      count: 0,
      ids: [],
      verdict: verdictWithoutLoss(run, watched),
      causes,
      survivors,
    };
  const lost = new Set([...losses.flatMap(({ operations }) => operations), ...missed.ids]);
  return { count: Math.max(1, lost.size), ids: [...lost], verdict: first, causes, survivors };
};
