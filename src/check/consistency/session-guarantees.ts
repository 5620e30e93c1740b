import { describeAcknowledgement, describeOperation } from '../describe.ts';
import { endOf, type HistoryOperation, historyUntil, inInvocationOrder } from '../history.ts';
import { isElement, type KeyView, viewKeys } from '../key-view.ts';
import { relax, smallestUnexplained } from '../minimal.ts';
import { type CriterionVerdict, holdsExcept } from '../verdict.ts';
import { sessionEdges } from './session-edges.ts';

/** The four guarantees of Terry et al. (PDIS 1994), for the session of one client. */
export type SessionGuarantee =
  | 'read-your-writes'
  | 'monotonic-reads'
  | 'monotonic-writes'
  | 'writes-follow-reads';

/** A write that a session's later reads must reflect, and the reason. */
interface Demand {
  readonly write: HistoryOperation;
  /** The client's own write or earlier read that creates the requirement. */
  readonly because: HistoryOperation;
  /** For monotonic writes and writes follow reads: the observed write that depends on `write`. */
  readonly seen: HistoryOperation | null;
}

interface Finding {
  readonly read: HistoryOperation;
  readonly demand: Demand;
}

/**
 * Checks one session guarantee across all keys.
 *
 * A read violates it if it certainly does not reflect a required write:
 *
 * - read your writes: an earlier acknowledged write of the same client;
 * - monotonic reads: a write that an earlier read of the client reflected;
 * - monotonic writes: an earlier write by the writer of a write that the client has seen;
 * - writes follow reads: a write that the writer of a write the client has seen had seen before.
 *
 * A register read certainly does not reflect a write if it returns the initial state, or a value
 * that the write is known to have replaced. That is derived from session order and reads-from on
 * the key, never from clocks. A list or set does not reflect a write if it lacks its value. The
 * last two guarantees are checked across register keys and within lists and sets; they assume that
 * a session does not go backwards. The check requires that no value is written to a key twice.
 */
export const judgeSessionGuarantee = (
  history: readonly HistoryOperation[],
  guarantee: SessionGuarantee,
): CriterionVerdict => {
  const views = viewKeys(history);
  const finding = findEarliest(history, views, guarantee);
  if (finding === null) {
    const silent = [...views].flatMap(([key, view]) =>
      view.kind === 'opaque' ? [{ key, reason: view.reason }] : [],
    );
    return holdsExcept(silent, views.size);
  }
  const { completedAtMicros } = finding.read;
  const brokenAtMicros = completedAtMicros ?? finding.read.invokedAtMicros;
  const keys = new Set(
    [finding.read, finding.demand.write, finding.demand.seen].map(
      (record) => record?.operation.key,
    ),
  );
  const broken = inInvocationOrder(historyUntil(history, brokenAtMicros)).filter(({ operation }) =>
    keys.has(operation.key),
  );
  const held = smallestUnexplained(
    broken,
    (relaxed) => findEarliest(relaxed, viewKeys(relaxed), guarantee) !== null,
  );
  const set = new Set(held);
  const rest = relax(broken, (record) => set.has(record));
  const least = findEarliest(rest, viewKeys(rest), guarantee) ?? finding;
  return {
    kind: 'violated',
    operations: [...new Set(held.map((record) => record.id))],
    tried: sessionEdges(held),
    sentence: explain(least, guarantee),
    firstBrokenAtMicros: brokenAtMicros,
  };
};

/** A session's writes and observations so far. */
interface Session {
  /** By key, then by write. For a register, each writer's last write is enough. */
  readonly demands: Map<string, Map<string, Demand>>;
  /**
   * By the client and key of an observed write: how much of that client's past is already required.
   */
  readonly reached: Map<string, number>;
}

const addDemand = (session: Session, demand: Demand, isLastEnough: boolean): void => {
  const { operation, client, id, invokedAtMicros } = demand.write;
  const ofKey = session.demands.get(operation.key) ?? new Map<string, Demand>();
  session.demands.set(operation.key, ofKey);
  const name = isLastEnough ? client : id;
  const known = ofKey.get(name);
  if (known === undefined || known.write.invokedAtMicros < invokedAtMicros) ofKey.set(name, demand);
};

const findEarliest = (
  history: readonly HistoryOperation[],
  views: ReadonlyMap<string, KeyView>,
  guarantee: SessionGuarantee,
): Finding | null => {
  const clients = new Map<string, HistoryOperation[]>();
  for (const record of inInvocationOrder(history)) {
    if (record.outcome !== 'ok') continue;
    const own = clients.get(record.client);
    if (own === undefined) clients.set(record.client, [record]);
    else own.push(record);
  }
  let earliest: Finding | null = null;
  for (const own of clients.values()) {
    const finding = findInSession(own, clients, views, guarantee);
    if (finding === null) continue;
    if (earliest === null || endOf(finding.read) < endOf(earliest.read)) earliest = finding;
  }
  return earliest;
};

const findInSession = (
  own: readonly HistoryOperation[],
  clients: ReadonlyMap<string, readonly HistoryOperation[]>,
  views: ReadonlyMap<string, KeyView>,
  guarantee: SessionGuarantee,
): Finding | null => {
  const session: Session = { demands: new Map(), reached: new Map() };
  for (const record of own) {
    const view = views.get(record.operation.key);
    if (view === undefined || view.kind === 'opaque') continue;
    const isGrowing = view.kind === 'growing';
    if (record.operation.kind !== 'get') {
      if (guarantee === 'read-your-writes' && view.writes.has(record.id))
        addDemand(session, { write: record, because: record, seen: null }, !isGrowing);
      continue;
    }
    const shown = view.shows(record);
    const isAcross = guarantee === 'monotonic-writes' || guarantee === 'writes-follow-reads';
    if (isAcross && isGrowing) demandPasts(session, record, shown, clients, views, guarantee);
    const broken = firstUnmet(session, record, view, guarantee);
    if (broken !== null) return broken;
    if (guarantee === 'monotonic-writes' && isGrowing) {
      const swapped = firstOutOfOrder(record, shown);
      if (swapped !== null) return swapped;
    }
    if (isAcross && !isGrowing) demandPasts(session, record, shown, clients, views, guarantee);
    if (guarantee === 'monotonic-reads')
      for (const write of shown) addDemand(session, { write, because: record, seen: null }, false);
  }
  return null;
};

/** Returns the first requirement on its key that a read fails to meet. */
const firstUnmet = (
  session: Session,
  read: HistoryOperation,
  view: Exclude<KeyView, { kind: 'opaque' }>,
  guarantee: SessionGuarantee,
): Finding | null => {
  const demands = [...(session.demands.get(read.operation.key)?.values() ?? [])];
  const unmet = demands.findLast(({ write }) => view.lacks(read, write));
  if (unmet !== undefined) return { read, demand: unmet };
  if (guarantee !== 'monotonic-reads' || view.kind !== 'register') return null;
  // If a register returns one value, then another, then the first again, one read went backwards.
  const shown = view.shows(read)[0];
  const place = demands.findIndex(({ write }) => write === shown);
  const last = demands.at(-1);
  return place >= 0 && last !== undefined && last.write !== shown ? { read, demand: last } : null;
};

/** Requires the earlier writes, or observations, of the writers whose values a read returned. */
const demandPasts = (
  session: Session,
  read: HistoryOperation,
  shown: readonly HistoryOperation[],
  clients: ReadonlyMap<string, readonly HistoryOperation[]>,
  views: ReadonlyMap<string, KeyView>,
  guarantee: SessionGuarantee,
): void => {
  for (const seen of shown) {
    const theirs = clients.get(seen.client) ?? [];
    const reachedName = `${seen.client}\n${seen.operation.key}`;
    let place = session.reached.get(reachedName) ?? 0;
    for (; place < theirs.length; place += 1) {
      const earlier = theirs[place];
      if (earlier === undefined || earlier === seen) break;
      if (endOf(earlier) > seen.invokedAtMicros) break;
      const view = views.get(earlier.operation.key);
      if (view === undefined || view.kind === 'opaque') continue;
      // On a single register, an older value after a newer one violates monotonic reads instead.
      const isSameRegister =
        view.kind === 'register' && earlier.operation.key === seen.operation.key;
      if (isSameRegister) continue;
      const isRead = earlier.operation.kind === 'get';
      if (guarantee === 'monotonic-writes' && view.writes.has(earlier.id))
        addDemand(session, { write: earlier, because: read, seen }, view.kind === 'register');
      if (guarantee === 'writes-follow-reads' && isRead)
        for (const write of view.shows(earlier))
          if (write !== seen)
            addDemand(session, { write, because: read, seen }, view.kind === 'register');
    }
    session.reached.set(reachedName, place);
  }
};

/** Finds two elements from one writer that a list returns in the wrong order. */
const firstOutOfOrder = (
  read: HistoryOperation,
  shown: readonly HistoryOperation[],
): Finding | null => {
  const last = new Map<string, HistoryOperation>();
  for (const write of shown) {
    if (write.operation.kind !== 'append' || write.outcome !== 'ok') continue;
    const before = last.get(write.client);
    if (before !== undefined && endOf(write) <= before.invokedAtMicros)
      return { read, demand: { write, because: read, seen: before } };
    last.set(write.client, write);
  }
  return null;
};

const explain = ({ read, demand }: Finding, guarantee: SessionGuarantee): string => {
  const { write, because, seen } = demand;
  switch (guarantee) {
    case 'read-your-writes':
      return `${describeOperation(read)} after ${describeAcknowledgement(write)}`;
    case 'monotonic-reads':
      return `${describeOperation(read)} after ${describeAcknowledgement(because)}`;
    case 'monotonic-writes':
      return `${describeOperation(read)}, so it saw the later write of ${write.client} (${shortWrite(seen)}) without the earlier one (${shortWrite(write)}) in its place`;
    case 'writes-follow-reads':
      return `${describeOperation(read)}, so it saw ${shortWrite(seen)} without ${shortWrite(write)}, which ${seen?.client} had read before that`;
  }
};

const shortWrite = (record: HistoryOperation | null): string => {
  if (record === null) return 'a write';
  const { operation } = record;
  if (isElement(operation)) return `${operation.value} in ${operation.key}`;
  return 'value' in operation ? `${operation.key} = ${operation.value}` : operation.key;
};
