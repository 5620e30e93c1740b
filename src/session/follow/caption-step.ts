/* Finds the server's step that the caption describes. */
import {
  captionOfStop,
  currentCaptionStop,
  episodeComputedSoFar,
  hasHappened,
  type NarrationStop,
  narratedOutcomesOf,
} from '../../narration/index.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { sentencesOf } from '../../text/prose.ts';
import { isServerStep } from '../inspector/find-step.ts';
import { storyPositionOf } from '../story/story-state.ts';
import { changesStateOrVariable } from './step-changes.ts';

/** Returns the run's last event if that is a server's step at this very instant. */
export const stepJustTaken = ({ eventCount, nowMicros, records }: Run): EventRecord | null => {
  const record = eventCount > 0 ? records.at(eventCount - 1) : undefined;
  return record?.atMicros === nowMicros && isServerStep(record) ? record : null;
};

/**
 * Returns the server's step for the event at `index`. For a reply that reaches a client, or a finished disk write, that
 * is the step that caused it.
 */
const stepBehind = (run: Run, index: number): EventRecord | null => {
  const record = index >= 0 && index < run.eventCount ? run.records.at(index) : undefined;
  if (record === undefined || isServerStep(record)) return record ?? null;
  return record.kind === 'deliver' || record.kind === 'diskDone'
    ? stepBehind(run, record.cause)
    : null;
};

/**
 * Returns the step that the caption of a move in By hand mode describes. That is the move's first step, except for
 * "Deliver all", whose caption gives the result.
 */
const stepOfMove = (run: Run, action: EventRecord): EventRecord | null => {
  const events = [...run.records.between(action.index, run.eventCount)];
  if (action.kind === 'intervention' && action.entry.intervention.kind === 'deliverAll') {
    const result = narratedOutcomesOf(run).findLast(
      (each) =>
        each.event > action.index &&
        hasHappened(each, run) &&
        !each.isRoutine &&
        each.kind !== 'step',
    );
    const change = events.findLast((each) => isServerStep(each) && changesStateOrVariable(each));
    return (result && stepBehind(run, result.event)) ?? change ?? null;
  }
  const first = events.find((each) => isServerStep(each) || each.kind === 'deliver');
  return first ? stepBehind(run, first.index) : null;
};

const stepOfStop = (run: Run, stop: NarrationStop): EventRecord | null => {
  const episode = episodeComputedSoFar(run);
  if (episode?.isMove && episode.firstAction && stop.kind !== 'violated')
    return stepOfMove(run, episode.firstAction);
  const { action, arrival, ending, event, kind, lastStep, node, subject } = stop;
  if (action) return null;
  if (ending) {
    // Use an ending's last step only if the caption includes it. Otherwise use a reply, but not one from before the
    // action, which the caption may also mention.
    const [sentence] = sentencesOf(lastStep?.text ?? '', []);
    const isStepTold = lastStep && sentence && captionOfStop(stop, run).includes(sentence);
    const reply = ending.claims
      .map(({ request }) => request?.completedByEvent ?? -1)
      .find((index) => index >= (episode?.fromEvent ?? 0));
    return (isStepTold && stepOfStop(run, lastStep)) || stepBehind(run, reply ?? -1);
  }
  const step = stepBehind(run, arrival?.event ?? event);
  const isNamed = [node, ...subject.nodes].includes(run.records.at(event)?.node ?? '');
  return arrival || kind === 'violated' || isNamed ? step : null;
};

/** What the caption says about a step. */
export interface CaptionStep {
  /** The step that the caption describes, or null unless it describes a single step. */
  readonly record: EventRecord | null;
  /** The server that a story's written caption is about. */
  readonly server: NodeId | null;
  /** True if the caption describes the arrival or loss of a message that the user has delayed or duplicated. */
  readonly isArrival?: boolean;
}

/**
 * Returns the step that the caption of a paused run describes, or null between two stops.
 * @param hasAside whether other text has replaced the caption, as after the user has gone to a step with the arrow
 * buttons
 */
export const captionStepOf = (run: Run, hasAside: boolean): CaptionStep | null => {
  if (hasAside) return { record: stepJustTaken(run), server: null };
  const outcome = currentCaptionStop(run);
  const isAtOutcome = outcome?.atMicros === run.nowMicros || (outcome && run.world.isByHand);
  const record = isAtOutcome ? stepOfStop(run, outcome) : null;
  const position = storyPositionOf(run);
  if (!position?.isAtStop)
    return isAtOutcome ? { record, server: null, isArrival: outcome.arrival !== undefined } : null;
  const servers = position.stops[position.index]?.subject?.nodes.filter(isServerId) ?? [];
  const isAboutIt = servers.length === 0 || servers.includes(record?.node ?? '');
  return { record: isAboutIt ? record : null, server: servers[0] ?? null };
};
