import { type MarkedViolation, violationToMarkAt } from '../../../narration/violations.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Run } from '../../../sim/run/run.ts';
import { findFirstDiagramEvent, findLastKeyEvent, listActionEvents } from './extent.ts';

/** The facts about a run's position that a diagram needs. They are read first, because the run plays on during a build. */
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
