/**
 * Finds out whether a slow disk is the reason for how an action turned out. For a reply, its chain of causes shows
 * which disk writes it waited for. A timeout has no such chain, so it is attributed to the writes that were then
 * holding back a message to or from its server, or a message of its request.
 */

import { formatDuration, formatServers } from '../../kit/presentation/words.ts';
import { lazy } from '../../kit/protocol/lazy.ts';
import { inNodeOrder } from '../../kit/replica/quorum.ts';
import { listTimeoutNeeds, type TimeoutNeed } from '../../scenario/timeout-notices.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { ClusterView, Phases } from '../../sim/protocol/phases.ts';
import { hasSlowDisk } from '../../sim/protocol/slow-disks.ts';
import { underRules } from '../../sim/protocol/under-rules.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { clientSettingsOf } from '../../sim/world/nodes.ts';
import { firstExceededTimeoutOf } from '../dial/limit.ts';
import { causalChainOf } from '../lookahead/causes.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { reportsDamageOrBlock, selectMainRequestClaim } from '../model/harm.ts';
import type { BadNetworkExplanation } from '../model/stop.ts';
import { createNoteClassifier } from '../phases/occurrences.ts';
import { manualTimeoutValuesOf } from '../setup/timeouts.ts';
import { warnOfSlowDisks } from './disk-warning.ts';
import { hasCrashPauseCutOrHold } from './message-faults.ts';
import { type BlockingDiskWrite, listBlockingDiskWrites } from './slow-writes.ts';

/** The ending (the last stop after an action) for which a reason is sought. */
interface DiskReasonInput {
  readonly phases: Phases<never>;
  readonly claims: readonly CaptionClaim[];
  readonly eventCount: number;
  readonly cluster: ClusterView<never>;
}

interface Timeout {
  readonly label: string;
  readonly micros: Micros;
}

/** A timeout that expires while slow writes hold back what it waits for. */
interface Expiry extends Timeout {
  readonly node: NodeId;
  readonly writes: readonly BlockingDiskWrite[];
  /**
   * True if the server gives up on something at this timeout, and does not merely keep waiting or send a message again.
   */
  readonly givesUp?: boolean;
  /** True if the server suspects another server at this timeout. */
  readonly suspects?: boolean;
}

type EventAt = (index: number) => EventRecord | undefined;

const longestOf = (writes: readonly BlockingDiskWrite[]): Micros =>
  Math.max(...writes.map(({ dueMicros, startMicros }) => dueMicros - startMicros));

const nameDisks = (writes: readonly BlockingDiskWrite[]): string =>
  formatServers(inNodeOrder([...new Set(writes.map(({ node }) => node))]));

/** Returns the disk writes that began before an event, and whose waiting messages cannot have arrived by then. */
const unfinishedAt = (
  writes: readonly BlockingDiskWrite[],
  { atMicros }: EventRecord,
  { log }: Lookahead,
) =>
  writes.filter(
    ({ dueMicros, startMicros }) =>
      startMicros < atMicros && atMicros < dueMicros + log.delayMicros,
  );

/** Returns the timeout settings that may have set a server's timer, because their value equals its duration. */
const settingsOf = (
  record: EventRecord,
  { log: { protocol }, world: { scenario } }: Lookahead,
  eventAt: EventAt,
): readonly TimeoutNeed[] => {
  const start = eventAt(record.cause)?.effects.findLast(
    (each) => each.kind === 'setTimer' && record.kind === 'timer' && each.timer === record.timer,
  );
  if (start?.kind !== 'setTimer') return [];
  return listTimeoutNeeds(protocol, scenario).filter(
    ({ micros }) => micros === (Array.isArray(start.after) ? start.after[0] : start.after),
  );
};

/**
 * Lists the servers' timeouts that expired while slow writes were pending, between the action and the ending. Only
 * timeouts whose step gets a caption are included.
 */
const listServerExpiries = (
  lookahead: Lookahead,
  { eventCount, phases }: DiskReasonInput,
  all: readonly BlockingDiskWrite[],
  eventAt: EventAt,
): readonly Expiry[] => {
  const classify = createNoteClassifier(phases);
  const { protocol } = lookahead.log;
  const timeouts = manualTimeoutValuesOf(protocol);
  const limit = firstExceededTimeoutOf(protocol, lookahead.world.scenario);
  return lookahead.notes.flatMap((note) => {
    const { effect, node, record } = note;
    if (record.kind !== 'timer' || record.index < lookahead.fromEvent || record.index >= eventCount)
      return [];
    const step = classify(note);
    const writes = unfinishedAt(all, record, lookahead).filter(
      (write) => write.node === node || write.recipients.includes(node),
    );
    if (writes.length === 0 || !(step || effect.outcome)) return [];
    const isSuspicion = step?.phase?.election === 'start' || effect.outcome === 'suspected';
    const hasOutcome = isSuspicion || effect.outcome !== undefined;
    const settings = settingsOf(record, lookahead, eventAt);
    // The timeout behind a suspicion may be random or doubled, or be enforced by a periodic check.
    const timeout =
      settings.find(({ name }) => name === record.timer && name in timeouts) ??
      (isSuspicion && limit?.isClients === false ? limit : undefined) ??
      settings.find(({ name }) => name in timeouts) ??
      (hasOutcome ? settings[0] : undefined);
    const givesUp = isSuspicion || (hasOutcome && effect.outcome !== 'blocked');
    const suspects = effect.outcome === 'suspected';
    return timeout
      ? { node, label: timeout.label, micros: timeout.micros, writes, givesUp, suspects }
      : [];
  });
};

const listClientExpiries = (
  lookahead: Lookahead,
  { client, completedByEvent, id, invokedByEvent }: OperationRecord,
  all: readonly BlockingDiskWrite[],
): readonly Expiry[] => {
  const { log, records, world } = lookahead;
  const { timeoutMicros: micros } = clientSettingsOf(log.protocol, world.scenario);
  return records.flatMap((record) => {
    const isOwn =
      record.kind === 'timer' &&
      record.node === client &&
      record.timer === 'requestTimeout' &&
      record.index > invokedByEvent &&
      record.index <= (completedByEvent ?? record.index);
    const writes = all.filter(
      ({ requests, startMicros }) =>
        isOwn && startMicros < record.atMicros && requests.includes(id),
    );
    return writes.length > 0 ? { node: client, label: 'Client timeout', micros, writes } : [];
  });
};

const isOutlasted = ({ micros, writes }: Expiry): boolean => longestOf(writes) >= micros;

/**
 * Returns phrases that name some slow writes and their duration. If the disk has since been made fast again, the write
 * is called “an earlier” one.
 */
const wordWrites = (writes: readonly BlockingDiskWrite[], { world }: Lookahead) => {
  const isSlow = writes.some(({ node }) => hasSlowDisk(world.node(node)));
  return {
    write: `${isSlow ? 'a' : 'an earlier'} disk write on ${nameDisks(writes)}`,
    takes: `${isSlow ? 'can take' : 'takes'} ${formatDuration(longestOf(writes))}`,
  };
};

const describeExpiry = (lookahead: Lookahead, expiry: Expiry, all: readonly Expiry[]): string => {
  const writes = all.flatMap((each) => (each.label === expiry.label ? each.writes : []));
  const { takes, write } = wordWrites(writes, lookahead);
  const setting = `“${expiry.label}” is ${formatDuration(expiry.micros)}`;
  return isOutlasted(expiry)
    ? `${setting}, but ${write} ${takes}.`
    : `${setting}, and includes the wait for ${write}, which ${takes}.`;
};

/** Returns a sentence that says how long a reply took, if it waited for slow disk writes. */
const describeDelay = (
  lookahead: Lookahead,
  { completedAtMicros, completedByEvent, invokedAtMicros }: OperationRecord,
  all: readonly BlockingDiskWrite[],
): string | undefined => {
  const chain = causalChainOf(completedByEvent ?? -1, lookahead);
  const writes = all.filter(({ done }) => done && chain.includes(done));
  if (completedAtMicros === null || writes.length === 0) return undefined;
  const time = formatDuration(completedAtMicros - invokedAtMicros);
  const { takes, write } = wordWrites(writes, lookahead);
  return `The reply took ${time}, because ${write} ${takes}.`;
};

/** Whether a server suspects another, or a new leader is elected, between the action and the event `eventCount`. */
const hasSuspicion = ({ fromEvent, notes }: Lookahead, eventCount: number): boolean =>
  notes.some(
    ({ effect: { outcome }, record: { index } }) =>
      index >= fromEvent &&
      index < eventCount &&
      (outcome === 'suspected' || outcome === 'elected'),
  );

/**
 * Whether a server's side of the network could serve requests if its disks were fast. If not, a crash or a cut explains
 * its failures.
 */
const canServe = (
  { log, world }: Lookahead,
  cluster: ClusterView<never>,
  node: NodeId,
): boolean => {
  const states = cluster.reachableFrom(node).map((id) => world.node(id).state);
  const { length } = cluster.servers;
  const { describePart } = underRules(log.protocol, world.scenario, [], world.nowMicros);
  return states.length === length || describePart(states.length, length, states).able === true;
};

/**
 * Returns a sentence that names the slow disks, and either the timeout that they exceed or the reply that they delay.
 */
const describeDisks = (lookahead: Lookahead, input: DiskReasonInput): string | undefined => {
  const events = lazy(
    () => new Map([...lookahead.eventsBefore(Infinity)].map((each) => [each.index, each])),
  );
  const eventAt: EventAt = (index) =>
    lookahead.records[index - lookahead.fromEvent] ?? events().get(index);
  const writes = listBlockingDiskWrites(lookahead, eventAt);
  if (writes.length === 0) return undefined;
  const { claims, fate } = selectMainRequestClaim(input.claims);
  const request = fate?.request;
  const hasFailed = (request?.outcome ?? 'ok') !== 'ok' || claims.some(reportsDamageOrBlock);
  const relevant = writes.filter(
    ({ node }) => !hasFailed || canServe(lookahead, input.cluster, node),
  );
  const ofClient = request ? listClientExpiries(lookahead, request, relevant) : [];
  const ofServers =
    hasFailed || hasSuspicion(lookahead, input.eventCount)
      ? listServerExpiries(lookahead, input, relevant, eventAt)
      : [];
  // If there is another fault too, blame the disk only for a timeout that the write exceeds. Any other timeout might
  // have expired anyway.
  const expiries = [
    ...ofServers.filter(({ givesUp }) => givesUp),
    ...ofClient,
    ...ofServers,
  ].filter((each) => !hasCrashPauseCutOrHold(lookahead) || isOutlasted(each));
  const first = expiries.find(isOutlasted) ?? expiries[0];
  if (first === undefined) return request && describeDelay(lookahead, request, writes);
  const reason = describeExpiry(lookahead, first, expiries);
  // If the request succeeded, also say that a timeout expired, since no other sentence does.
  const expiry = first.suspects
    ? `${first.node} suspected another server`
    : `a timeout expired at ${first.node}`;
  return hasFailed ? reason : `Meanwhile, ${expiry}: ${reason}`;
};

/**
 * Adds a sentence about slow disks, if they mattered, to the reason that the network gives for an ending. A network
 * reason that only counts lost or late messages is replaced.
 */
export const withSlowDiskReason = (
  network: BadNetworkExplanation | undefined,
  lookahead: Lookahead,
  input: DiskReasonInput,
): BadNetworkExplanation | undefined => {
  const disks = describeDisks(lookahead, input) ?? warnOfSlowDisks(lookahead, input.claims);
  if (disks === undefined) return network;
  return network && network.kind !== 'count'
    ? { ...network, disks, recollection: `${network.recollection} ${disks}` }
    : { kind: 'disk', messages: [], stepEvent: input.eventCount - 1, disks, recollection: disks };
};
