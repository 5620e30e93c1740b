import { type MarkedViolation, violationToMarkAt } from '../../../narration/violations.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Run } from '../../../sim/run/run.ts';
import { findFirstDiagramEvent, findLastKeyEvent, listActionEvents } from './extent.ts';

/**
 * A snapshot of the facts about a run's current position that a message diagram needs. They are read up front, because
 * the run keeps playing while the diagram is built.
 */
export interface RunPositionFacts extends Pick<Run, 'eventCount' | 'nowMicros'> {
  readonly run: Run;
  readonly harm: MarkedViolation | null;
  readonly crashed: readonly NodeId[];
  /** The event at which a diagram of the whole run begins. */
  readonly startEvent: number;
  readonly actionEvents: readonly number[];
  readonly lastKeyEvent: number;
}

/** Reads the moment that a run shows. */
export const readRunPositionFacts = (run: Run): RunPositionFacts => ({
  run,
  eventCount: run.eventCount,
  nowMicros: run.nowMicros,
  harm: violationToMarkAt(run),
  crashed: run.world.nodeIds.filter((id) => run.world.node(id).status === 'down'),
  startEvent: findFirstDiagramEvent(run),
  actionEvents: listActionEvents(run),
  lastKeyEvent: findLastKeyEvent(run),
});
