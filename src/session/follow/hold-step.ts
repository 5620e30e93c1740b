/* Keeps a step on screen during Play until it has been read. */
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { isCrash } from '../inspector/notable-steps.ts';
import { captionStepOf, stepJustTaken } from './caption-step.ts';
import { lastActionIndexOf, type StepChoiceInput, type StepChooser } from './choose-step.ts';

/** Play shows a step for at least this long. */
export const MIN_STEP_DISPLAY_MILLIS = 1_500;

/** The step on screen. */
export interface StepOnScreen {
  readonly chooser: StepChooser;
  readonly record: EventRecord | null;
  /** The revision of the run's records when the step was chosen. */
  readonly revision: number;
  /** True once the step has been shown for long enough, so that Play may replace it. */
  readonly isRead: boolean;
  /** True if Play chose the step. A pause then leaves it on screen, so that it can be read. */
  readonly isFromPlay: boolean;
  /** A key for the moment at which Play was paused with this step on screen, or null. */
  readonly pausedAt: string | null;
}

/** The state of the page in which a step is held. */
export interface StepDisplayInput extends Omit<StepChoiceInput, 'held'> {
  /** True if the view shows the steps of one node, and false if it shows those of any server. */
  readonly isOfNode: boolean;
  /** Whether Next is moving the run to a stop. The steps on the way are neither shown nor traced. */
  readonly isGliding: boolean;
}

/** Returns the held step if it is still in the run's past and, for a view of the whole cluster, no action has followed it. */
const validRecordOf = (run: Run, held: StepOnScreen, isOfNode: boolean): EventRecord | null => {
  const { record, revision } = held;
  const end = Math.min(run.eventCount, run.records.keptSince(revision));
  const start = isOfNode ? 0 : lastActionIndexOf(run) + 1;
  return record && record.index >= start && record.index < end ? record : null;
};

/** Returns the step to show next. If nothing has changed, it returns the same object as `before`. */
export const keepStepOnScreen = (
  run: Run,
  chooser: StepChooser,
  before: StepOnScreen | null,
  view: StepDisplayInput,
): StepOnScreen => {
  const { hasAside, isGliding, isOfNode, isPlaying } = view;
  const held = before?.chooser === chooser ? before : null;
  const valid = held && validRecordOf(run, held, isOfNode);
  const isWaiting = held && valid && isPlaying && (isGliding || !held.isRead);
  if (isWaiting && !isOfNode) return held;
  if (held?.isFromPlay && valid && !isPlaying && !isOfNode) {
    const moment = `${run.eventCount} ${run.nowMicros}`;
    const isBetweenSteps = !stepJustTaken(run) && !captionStepOf(run, hasAside);
    if (isBetweenSteps && held.pausedAt === moment) return held;
    if (isBetweenSteps && held.pausedAt === null) return { ...held, pausedAt: moment };
  }
  const record = chooser.choose({ ...view, held: valid });
  // The user's own crash or restart shows at once.
  const isUrgent = record !== null && (isCrash(record) || record.kind === 'start');
  if (isWaiting && !isUrgent) return held;
  const isSame = held?.record === record || (valid !== null && valid.index === record?.index);
  if (held && isSame && (isPlaying || !held.isFromPlay)) return held;
  return {
    chooser,
    record: isSame && valid ? valid : record,
    revision: run.records.revision,
    isRead: !isPlaying,
    isFromPlay: isPlaying && !isGliding,
    pausedAt: null,
  };
};
