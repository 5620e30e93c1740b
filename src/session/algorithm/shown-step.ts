import { type ExecutedPseudocode, executionOf } from '../../kit/algorithm/follow.ts';
import type { Listing } from '../../kit/algorithm/listing.ts';
import { stopsAroundPosition } from '../../narration/index.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import { decidingStepsOf } from '../../sim/changes/deciding-step.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { captionStepOf, stepJustTaken } from '../follow/caption-step.ts';
import { findRecentStep } from '../inspector/find-step.ts';
import { type StageSelection, selectedServerOf } from '../view/selection.ts';

/**
 * How many events back to look for a server's step. Older steps are not shown, because finding them would replay the
 * run.
 */
const EVENTS_LOOKED_BACK = 600;

/** A server's step, and the part of the pseudocode listing that it executed. */
export interface AlgorithmStep extends ExecutedPseudocode {
  readonly record: EventRecord;
}

const stepIn = (listing: Listing, record?: EventRecord | null): AlgorithmStep | null => {
  const execution = record && executionOf(listing, record);
  if (record && execution) return { ...execution, record };
  return record && decidingStepsOf(record).length > 0 ? { blocks: [], lines: [], record } : null;
};

const stepAt = (run: Run, listing: Listing, index: number): AlgorithmStep | null =>
  stepIn(listing, run.records.at(index));

/**
 * Returns the deciding step of the current caption or instant: the step in which a formula that the user has changed
 * gave a different result from the original.
 */
const decidingStepOf = (
  run: Run,
  listing: Listing,
  playCaption: string | null,
): AlgorithmStep | null => {
  const stop = stopsAroundPosition(run).find(
    ({ atMicros, decidingEvent = run.eventCount, text }) =>
      decidingEvent < run.eventCount && (atMicros === run.nowMicros || playCaption?.includes(text)),
  );
  if (stop?.decidingEvent !== undefined) return stepAt(run, listing, stop.decidingEvent);
  let found: number | null = null;
  const first = Math.max(0, run.eventCount - EVENTS_LOOKED_BACK);
  for (let index = run.eventCount - 1; index >= first; index--) {
    const record = run.records.at(index);
    if (record?.atMicros !== run.nowMicros) break;
    if (decidingStepsOf(record).length > 0) found = index;
  }
  return found === null ? null : stepAt(run, listing, found);
};

/**
 * Returns the latest step of a server, or of any server if `node` is null. Routine steps that highlight no line are
 * skipped, unless they have only just happened.
 */
const latestStep = (run: Run, listing: Listing, node: NodeId | null): AlgorithmStep | null => {
  const { eventCount } = run;
  const find = (test: (step: AlgorithmStep) => boolean): EventRecord | null =>
    findRecentStep(
      run,
      (record) => {
        const step = (node === null || record.node === node) && stepIn(listing, record);
        return step ? test(step) : false;
      },
      eventCount,
      Math.max(0, eventCount - EVENTS_LOOKED_BACK),
    );
  const taken = stepJustTaken(run);
  return stepIn(
    listing,
    find(({ lines, record }) => lines.length > 0 || record.index === taken?.index) ??
      // Otherwise take the latest step in the core of the algorithm. Without this, an idle cluster would show its
      // recovery code.
      find(({ blocks }) => blocks.some(({ heading }) => heading.parts.length === 0)),
  );
};

/**
 * Returns the step that the pseudocode listing highlights. In order of priority, that is the selected event, a step
 * that a changed formula decided, the selected server's latest step, or the caption's step. If the step highlights no
 * line, the latest step that does is used.
 */
export const shownAlgorithmStep = (
  run: Run,
  listing: Listing,
  selection: StageSelection | null,
  playCaption: string | null = null,
): AlgorithmStep | null => {
  if (selection?.kind === 'event') return stepAt(run, listing, selection.index);
  const deciding = isChanged(run.scenario) ? decidingStepOf(run, listing, playCaption) : null;
  if (deciding !== null) return deciding;
  const selected = selectedServerOf({ selection });
  if (selected !== null) return latestStep(run, listing, selected);
  const { isArrival, record = null, server = null } = captionStepOf(run, false) ?? {};
  const told = stepIn(listing, record);
  if (isArrival || told?.lines.length) return told;
  return (server && latestStep(run, listing, server)) || latestStep(run, listing, null);
};
