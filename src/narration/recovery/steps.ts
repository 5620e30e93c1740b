import { groupBy } from '../../check/replicas/difference.ts';
import { formatList, formatServers, formatTruncatedList } from '../../kit/presentation/words.ts';
import { inNodeOrder } from '../../kit/replica/quorum.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeView } from '../../sim/protocol/world-view.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import { notesOfEvent } from '../lookahead/notes.ts';
import { type NarrationStop, UNMARKED_STOP_DEFAULTS } from '../model/stop.ts';
import { mergeStopSubjects, messagesDeliveredBy, subjectOfNote } from '../model/subjects.ts';
import { type ReplicatedItem, replicatedItemsOf } from './holdings.ts';
import type { RecoveringServers } from './returns.ts';

const MAX_FOLLOWED = 6;
const MAX_STOPS = 3;
const MAX_LABELS = 3;
const MAX_NOTES = 2;
/** A retransmission reaches a restarted server within about this many message delays. */
const DELAYS_TO_CONTACT = 20;

/** An event in which a recovering server learns something that it had missed. */
interface RecoveryStep {
  readonly node: NodeId;
  readonly record: EventRecord;
  /** The epoch (term, view or ballot) that the server moves to in this event, if any. */
  readonly epoch: number | null;
  readonly gained: readonly ReplicatedItem[];
}

/** Finds the events in which a server first learns of a later epoch, of missed data, and of a missed commit or abort. */
const followServer = (
  { id: node, state }: NodeView,
  { log: { protocol }, records }: Lookahead,
  cluster: { readonly epoch: number; readonly holdings: readonly ReplicatedItem[] },
): readonly RecoveryStep[] => {
  const own = replicatedItemsOf(protocol, state);
  const locks = own.filter(({ kind }) => kind === 'lock');
  const missing = new Set(cluster.holdings.flatMap(({ id, kind }) => (kind === 'lock' ? [] : id)));
  for (const { id } of own) missing.delete(id);
  for (const { id } of locks) missing.add(id);
  const oldEpoch = nodeDescriptionOf(protocol, state).epoch ?? 0;
  let lacksEpoch = oldEpoch < cluster.epoch;
  const steps: RecoveryStep[] = [];
  for (const record of records) {
    if (!lacksEpoch && missing.size === 0) break;
    const { after, before, kind } = record;
    if (record.node !== node || after === null || after === before || kind === 'start') continue;
    const now =
      lacksEpoch && kind === 'deliver' ? (nodeDescriptionOf(protocol, after).epoch ?? 0) : 0;
    const epoch =
      now > oldEpoch && before && now !== nodeDescriptionOf(protocol, before).epoch ? now : null;
    const held = missing.size > 0 ? replicatedItemsOf(protocol, after) : [];
    const released = locks.filter(({ id }) => held.every((each) => each.id !== id));
    const gained = [...held.filter((each) => each.kind !== 'lock'), ...released].filter(({ id }) =>
      missing.delete(id),
    );
    if (epoch !== null) lacksEpoch = false;
    const isFirstGain =
      gained.length > 0 &&
      steps.every(
        (step) =>
          !step.gained.some((each) => each.kind === 'item' || each.kind === gained.at(-1)?.kind),
      );
    if (epoch !== null || (isFirstGain && kind !== 'timer'))
      steps.push({ node, record, epoch, gained });
  }
  return steps;
};

/**
 * Whether a server has left the epoch of its step again by `atMicros`, as when a decision ends the round that the
 * server has just entered.
 */
const hasLeftEpoch = (
  { epoch, node }: RecoveryStep,
  { log, records }: Lookahead,
  atMicros: Micros,
): boolean => {
  if (epoch === null) return false;
  const state = records.findLast(
    (each) => each.node === node && each.after !== null && each.atMicros <= atMicros,
  )?.after;
  return state ? (nodeDescriptionOf(log.protocol, state).epoch ?? 0) < epoch : false;
};

/** Describes a step from the server's change of state, for a protocol that emits no note about it. */
const describeChange = (
  { epoch, gained }: RecoveryStep,
  { epochWord }: Protocol,
): readonly string[] => {
  const items = gained.filter(({ kind }) => kind === 'item');
  const labels = formatTruncatedList([...new Set(items.map(({ label }) => label))], MAX_LABELS);
  const last = gained.at(-1);
  const news =
    last?.kind === 'lock'
      ? `releases its lock for ${last.label}`
      : `learns that the entries up to ${last?.label} are committed`;
  const data = items.length > 0 ? `obtains ${labels}, which it lacked` : news;
  return [
    ...(epoch === null ? [] : [`moves to ${epochWord} ${epoch}`]),
    ...(gained.length > 0 ? [data] : []),
  ];
};

const describeStep = (step: RecoveryStep, protocol: Protocol): string => {
  const { node, record } = step;
  const notes = notesOfEvent(record).flatMap(({ effect }) => effect.text || []);
  const clauses =
    notes.length > 0
      ? [...new Set(notes)].slice(0, MAX_NOTES)
      : [formatList(describeChange(step, protocol))];
  const isFromPeer =
    record.kind === 'deliver' &&
    record.message.from !== node &&
    !notesOfEvent(record).some(
      ({ effect }) => effect.text && effect.data?.['from'] === record.message.from,
    );
  return `${isFromPeer ? `On a message from ${record.message.from}, ` : ''}${node} ${clauses.join('. It ')}.`;
};

/**
 * Returns the stops (moments at which Next pauses) where recovering servers learn what they had missed, worded from the
 * servers' own notes.
 * @param narrated the indices of the events that already have a stop
 */
export const findRecoveryStops = (
  { nodes, running }: RecoveringServers,
  lookahead: Lookahead,
  narrated: ReadonlySet<number>,
): readonly NarrationStop[] => {
  if (nodes.length === 0) return [];
  const { delayMicros, protocol } = lookahead.log;
  const cluster = {
    epoch: Math.max(...running.map(({ state }) => nodeDescriptionOf(protocol, state).epoch ?? 0)),
    holdings: running.flatMap(({ state }) => replicatedItemsOf(protocol, state)),
  };
  const steps = running
    .filter(({ id }) => nodes.slice(0, MAX_FOLLOWED).includes(id))
    .flatMap((server) => followServer(server, lookahead, cluster))
    .filter(({ record }) => !narrated.has(record.index))
    .sort((one, other) => one.record.index - other.record.index);
  return groupBy(steps, ({ epoch, gained, record }) =>
    JSON.stringify([
      epoch,
      gained.filter(({ kind }) => kind !== 'lock'),
      notesOfEvent(record).map(({ id }) => id),
    ]),
  )
    .flatMap(([first, ...later]): NarrationStop | [] => {
      if (first === undefined) return [];
      const others = later.filter(
        ({ record }) => record.atMicros - first.record.atMicros <= delayMicros / 2,
      );
      const names = inNodeOrder(others.map(({ node }) => node));
      const likewise = names.length > 0 ? ` ${formatServers(names, 'does', 'do')} likewise.` : '';
      const { atMicros, index } = (others.at(-1) ?? first).record;
      if ([first, ...others].some((step) => hasLeftEpoch(step, lookahead, atMicros))) return [];
      const records = [first, ...others].map(({ record }) => record);
      return {
        ...UNMARKED_STOP_DEFAULTS,
        type: 'recovery',
        atMicros,
        beganAtMicros: first.record.atMicros,
        event: index,
        node: first.node,
        text: `${describeStep(first, protocol)}${likewise}`,
        subject: mergeStopSubjects(
          { nodes: [first.node, ...names], messages: messagesDeliveredBy(records) },
          ...records.flatMap(notesOfEvent).map(({ effect, node }) => subjectOfNote(node, effect)),
        ),
        recovery: { nodes: [first.node, ...names], epoch: first.epoch },
      };
    })
    .sort((one, other) => one.event - other.event)
    .slice(0, MAX_STOPS);
};

/**
 * Returns the time by which the restarted servers have each received a first message, ignoring any that wait longer
 * than `DELAYS_TO_CONTACT`. Lost data cannot show before that contact.
 */
export const firstPeerContactAfterRestartMicros = (
  { restarted }: RecoveringServers,
  { fromMicros, log, records }: Lookahead,
): Micros =>
  Math.max(
    fromMicros,
    ...restarted
      .flatMap(
        (id) => records.find(({ kind, node }) => kind === 'deliver' && node === id)?.atMicros ?? [],
      )
      .filter((atMicros) => atMicros <= fromMicros + DELAYS_TO_CONTACT * log.delayMicros),
  );
