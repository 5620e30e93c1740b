/**
 * Finds the writes that the Durability verdict counts as lost, at any moment of a run or of its lookahead, so that
 * captions agree with the verdict.
 */

import { DurabilityIndex } from '../../check/durability/durability-index.ts';
import type { DurabilityWatch } from '../../check/durability/durability-watch.ts';
import {
  isAboutDurability,
  type LostWrites,
  lostWritesOf,
} from '../../check/durability/run-lost-writes.ts';
import { createGuaranteeJudge } from '../../check/run/judge-guarantee.ts';
import { lazy } from '../../kit/protocol/lazy.ts';
import { isBuiltIn } from '../../protocols/index.ts';
import type { OperationRecord, Written } from '../../sim/clients/operation.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import { Monitoring } from '../../sim/run/monitoring.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { countActionsBefore } from './count-actions.ts';
import { type InterruptibleTask, runToCompletion } from './task.ts';

/**
 * Returns the writes that are lost at a world's position. Returns null if no write can be lost, so that the protocol's
 * own reports need no correction.
 * @param asksMonitors if true, a lookahead also runs the protocol's monitors to find a future rollback, which costs a
 * replay of the whole run
 */
export type LostWritesFinder = (world: WorldView, asksMonitors?: boolean) => LostWrites | null;

/** A cluster whose acknowledged writes can be checked. */
export interface DurabilityCheckedCluster extends ClusterView<never> {
  /** The requests' writes whose values contain a space or punctuation, if those have already been computed. */
  readonly phrases?: readonly Written[] | undefined;
  readonly lostWrites?: (asksMonitors?: boolean) => LostWrites | null;
}

const EVENTS_PER_STEP = 64;

/**
 * For each scenario, the largest number of actions after which Durability is known to be guaranteed, and the smallest
 * after which it is known not to be.
 */
const guarantees = new WeakMap<Run['scenario'], { keptCount: number; voidCount: number }>();

/**
 * Whether a built-in protocol still guarantees Durability after the faults so far. If so, the check can be skipped: the
 * protocol's tests show that the verdict then finds no lost write.
 */
const isGuaranteed = ({ interventions, protocol, scenario }: Run, eventCount: number): boolean => {
  // A user's or a student's algorithm may be wrong, so it is always checked.
  if (!isBuiltIn(protocol.id) || 'submission' in protocol) return false;
  const count = countActionsBefore({ interventions }, eventCount);
  const known = guarantees.get(scenario) ?? { keptCount: -1, voidCount: Number.POSITIVE_INFINITY };
  guarantees.set(scenario, known);
  // No later action restores a broken assumption, so the first that breaks one is found by bisection.
  while (known.keptCount < count && count < known.voidCount) {
    const tried = Math.min(
      interventions.length,
      Math.floor((known.keptCount + known.voidCount) / 2),
    );
    const { atMicros: nowMicros = 0, index = -1 } = interventions[tried - 1] ?? {};
    const then = { eventCount: index + 1, interventions, nowMicros, protocol, scenario };
    if (createGuaranteeJudge(then)('no-lost-writes', { atMicros: null }).promised)
      known.keptCount = tried;
    else known.voidCount = tried;
  }
  return count <= known.keptCount;
};

const indexes = new WeakMap<Run, { readonly index: DurabilityIndex; readonly revision: number }>();

/**
 * Indexes a run's events up to `eventCount` for the Durability check, incrementally. Returns null if no write can be
 * lost.
 */
export function* indexEventsForDurability(
  run: Run,
  eventCount: number,
): InterruptibleTask<DurabilityIndex | null> {
  if (isGuaranteed(run, eventCount)) return null;
  const { protocol, records, scenario } = run;
  for (;;) {
    // Look up the index afresh each time, because the run's past can change while this task is suspended.
    const { index = new DurabilityIndex(protocol, scenario), revision = records.revision } =
      indexes.get(run) ?? {};
    const keptCount = records.keptSince(revision);
    if (keptCount < index.eventCount) index.truncate(keptCount);
    indexes.set(run, { index, revision: records.revision });
    const end = Math.min(eventCount, records.length, index.eventCount + EVENTS_PER_STEP);
    if (end <= index.eventCount) return index;
    for (const record of records.between(index.eventCount, end)) index.take(record);
    yield;
  }
}

const watchAt = (run: Run, eventCount: number): DurabilityWatch | null =>
  runToCompletion(indexEventsForDurability(run, eventCount))?.watchAt(
    eventCount,
    run.records,
    eventCount,
  ) ?? null;

const judgeWorld = (
  {
    broken,
    operations,
    protocol,
    scenario,
  }: Pick<Run, 'broken' | 'operations' | 'protocol' | 'scenario'>,
  world: WorldView,
  watch: DurabilityWatch | null,
): LostWrites | null => {
  const { eventCount, nowMicros } = world;
  return (
    watch &&
    lostWritesOf({ broken, eventCount, nowMicros, operations, protocol, scenario, world }, watch)
  );
};

/** Creates a function that finds the lost writes at any position of a run up to the present. */
export const createLostWritesFinderForRun =
  (run: Run): LostWritesFinder =>
  (world) =>
    judgeWorld(run, world, watchAt(run, world.eventCount));

/**
 * Creates a function that finds the lost writes at any position of a lookahead, whose `records` continue the run after
 * `fromEvent` events.
 */
export const createLostWritesFinderForLookahead = (
  run: Run,
  fromEvent: number,
  records: readonly EventRecord[],
  operations: readonly OperationRecord[],
  broken: Run['broken'] = run.broken.filter(({ atEvent }) => atEvent < fromEvent),
): LostWritesFinder => {
  const start = watchAt(run, fromEvent)?.clone();
  if (start === undefined) return () => null;
  const { protocol, scenario } = run;
  let watch = start.clone();
  let observedCount = 0;
  const foreseen = lazy(() => {
    const monitors = protocol.monitors.filter(isAboutDurability);
    const monitoring = new Monitoring({ ...protocol, monitors }, scenario);
    for (const part of monitors.length > 0 ? [run.records.between(0, fromEvent), records] : [])
      for (const record of part) monitoring.observe(record);
    return monitoring.found;
  });
  return (world, asksMonitors) => {
    const count = world.eventCount - fromEvent;
    if (count < 0) return judgeWorld(run, world, watchAt(run, world.eventCount));
    if (count < observedCount) [watch, observedCount] = [start.clone(), 0];
    for (const record of records.slice(observedCount, count)) watch.observe(record);
    observedCount = count;
    return judgeWorld(
      { broken: asksMonitors ? foreseen() : broken, operations, protocol, scenario },
      world,
      watch,
    );
  };
};
