/** Repeats a request on a healthy network, to show what the lossy or slow network has cost it. */

import type { OperationRecord } from '../../sim/clients/operation.ts';
import { OperationsLog } from '../../sim/clients/operations-log.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { sceneryOf } from '../../sim/scenario/link-condition.ts';
import type { World } from '../../sim/world/world.ts';
import { currentLeader } from '../cluster/leader.ts';
import { clusterViewOfLookahead, type Lookahead } from '../lookahead/lookahead.ts';
import { notesOfEvent } from '../lookahead/notes.ts';
import type { InterruptibleTask } from '../lookahead/task.ts';
import type { RequestResult } from '../model/result.ts';
import { isMessageFault } from './message-faults.ts';
import { succeedsInEvent } from './request-cause.ts';
import { EVENTS_PER_YIELD } from './timeout-cause.ts';

/** How a request succeeds on a healthy network. */
export interface HealthyNetworkBaseline {
  readonly replyMicros: Micros;
  readonly result: RequestResult | undefined;
}

/** Returns the result of a cluster's only request. */
export type SingleRequestJudge = (cluster: ClusterView<never>) => RequestResult | undefined;

/** The number of extra events that the healthy run may simulate. Without losses, the same work can take more events. */
const EXTRA_EVENTS = 3_000;
/** A healed cluster gets at most `MAX_ROUNDS` rounds to recover, each of `DELAYS_PER_ROUND` message delays. */
const [MAX_ROUNDS, DELAYS_PER_ROUND] = [8, 20];

/** Steps until a time or until `isOver`, and returns whether it got to that time. */
function* advance(
  world: World,
  untilMicros: Micros,
  isOver: () => boolean,
): InterruptibleTask<boolean> {
  while (!isOver()) {
    if (!world.step(untilMicros)) return true;
    if (world.eventCount % EVENTS_PER_YIELD === 0) yield;
  }
  return false;
}

/**
 * Advances until late messages have arrived and there is a leader, since the request would otherwise still wait for
 * those. Returns whether the cluster has recovered.
 */
function* recover(
  world: World,
  { log }: Lookahead,
  isOver: () => boolean,
): InterruptibleTask<boolean> {
  const { delayMicros, protocol } = log;
  const isLed = (): boolean => !protocol.needsLeader || currentLeader({ protocol, world }) !== null;
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const wasLed = isLed();
    const arrivals = world.messages().map(({ arrivesAtMicros }) => arrivesAtMicros);
    const untilMicros = Math.max(world.nowMicros, ...arrivals) + DELAYS_PER_ROUND * delayMicros;
    world.prolong(Math.max(world.scenario.untilMicros, untilMicros));
    if (!(yield* advance(world, untilMicros, isOver))) return false;
    world.moveTo(untilMicros);
    if (wasLed && isLed()) return true;
  }
  return false;
}

/** Returns a view of the cluster that has only this request, and the events since it was sent. */
const clusterOf = (
  { protocol }: Run,
  lookahead: Lookahead,
  records: readonly EventRecord[],
  { id }: OperationRecord,
): ClusterView<never> => {
  const log = new OperationsLog(protocol);
  for (const record of records) log.observe(record);
  const requests = log.records.filter((each) => each.id === id);
  const notes = records.flatMap(notesOfEvent);
  const { judgeDurability: _judge, ...rest } = lookahead;
  return clusterViewOfLookahead(
    { ...rest, notes, requests, history: requests, eventsBefore: () => records },
    [],
  );
};

/**
 * Repeats a request on a healthy network, and returns how it went. Returns undefined unless the lookahead's own action
 * sent the request, and the repetition succeeds.
 */
export function* findHealthyNetworkBaseline(
  run: Run,
  judge: SingleRequestJudge,
  lookahead: Lookahead,
  request: OperationRecord,
): InterruptibleTask<HealthyNetworkBaseline | undefined> {
  const { fromEvent, fromMicros, untilMicros } = lookahead;
  const actions = run.interventions.filter(
    ({ atMicros, entry, index }) =>
      atMicros === fromMicros && index < fromEvent && entry.intervention.kind === 'operation',
  );
  const [first] = actions;
  if (!first || request.invokedAtMicros !== fromMicros) return undefined;
  const world = run.fork(first.index);
  const limit = fromEvent + lookahead.records.length + EXTRA_EVENTS;
  const hasSuffered = [...lookahead.eventsBefore(first.index)].some(({ sent }) =>
    sent.some((each) => isMessageFault(run.scenario, each)),
  );
  const repairs = [
    { kind: 'heal', resetsLinks: true },
    { kind: 'setLink', settings: { loss: 0 } },
    ...sceneryOf(run.scenario),
  ] as const;
  const records: EventRecord[] = [];
  const isServed = (): boolean =>
    records.slice(-1).some((record) => succeedsInEvent(record, request));
  try {
    world.cancelScript();
    world.moveTo(fromMicros);
    for (const repair of repairs) world.intervene(world.entryFor(repair), []);
    if (hasSuffered && !(yield* recover(world, lookahead, () => world.eventCount >= limit)))
      return undefined;
    const { nowMicros } = world;
    const endMicros = nowMicros + untilMicros - fromMicros;
    world.prolong(Math.max(world.scenario.untilMicros, endMicros));
    world.recordTo((record) => records.push(record));
    for (const { entry } of actions) world.intervene(world.entryFor(entry.intervention), []);
    yield* advance(world, endMicros, () => isServed() || world.eventCount >= limit);
    if (!isServed()) return undefined;
    const result = judge(clusterOf(run, { ...lookahead, world }, records, request));
    return { replyMicros: world.nowMicros - nowMicros, result };
  } catch (error) {
    // Ignore an error that a user's protocol throws in this other run, since it does not affect the run shown.
    if (error instanceof ScenarioError) return undefined;
    throw error;
  }
}
