/*
 * Moves the run through the steps of a user's code, for the arrow buttons beside the code and for clicks in the
 * editor's gutter.
 */
import { createVariableReader } from '../../narration/variables.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { narrateStep } from '../inspector/describe-step.ts';
import {
  findNextStep,
  findPreviousStep,
  isServerStep,
  type StepPredicate,
  type StepSearch,
} from '../inspector/find-step.ts';
import { goToStep, searchLimitOf } from '../inspector/walk-steps.ts';
import { pageSession } from '../store.ts';
import { formatTime } from '../text/format.ts';
import { useUserCodeStatus } from '../user-protocol/code-status.ts';
import { serverStepPredicateFor } from './choose-step.ts';
import type { FollowedStep } from './followed-step.ts';

const narrate = ({ protocol }: Run, record: EventRecord): string =>
  narrateStep(createVariableReader(protocol), record);

/** Returns whether the run can stop right after a step. The servers' first starts all happen before its first position. */
const isPosition = ({ firstEventCount }: Run, { index }: EventRecord): boolean =>
  index + 1 >= firstEventCount;

/** Goes to the step before the one that the editor shows, even if that step is routine or ignored its input. */
export const goToStepBefore = ({ record, run, server }: FollowedStep): void => {
  const isStep = serverStepPredicateFor(server);
  const matches: StepPredicate = (each) =>
    isStep(each) && (server !== null || isPosition(run, each));
  goToStep(
    pageSession,
    (each) => findPreviousStep(each, matches, record?.index ?? each.eventCount),
    (found) => (found ? narrate(run, found) : `${server ?? 'The cluster'} has no earlier step.`),
  );
};

/**
 * Goes to the step after the one that the editor shows. That step may already have happened, because a caption may
 * describe an earlier step.
 */
export const goToStepAfter = ({ record, run, server }: FollowedStep): void => {
  const { limit, untilMicros } = searchLimitOf(pageSession);
  const isStep = serverStepPredicateFor(server);
  function* find(each: Run): StepSearch {
    const start = record ? record.index + 1 : each.eventCount;
    for (const past of each.records.between(start, each.eventCount)) if (isStep(past)) return past;
    return yield* findNextStep(each, isStep, untilMicros);
  }
  goToStep(pageSession, find, (found) =>
    found
      ? narrate(run, found)
      : `${server ? `${server} takes no` : 'No server takes a'} step ${limit}.`,
  );
};

/** Removes a caption at the next edit of the code, after which the line number that it names may be wrong. */
const dismissAtEdit = (caption: string): void => {
  const stop = useUserCodeStatus.subscribe(({ editedCode }) => {
    if (editedCode === null) return;
    stop();
    if (pageSession.store.getState().aside === caption) pageSession.store.setState({ aside: null });
  });
};

/**
 * Goes to the next step in which any server runs a line of the code or, if there is none, to the last step that ran it.
 * @param runsLine tests a server's step, which may come from a copy of the run
 */
export const goToStepRunningLine = (line: number, runsLine: StepPredicate): void => {
  const { limit, untilMicros } = searchLimitOf(pageSession);
  const matches: StepPredicate = (record) => isServerStep(record) && runsLine(record);
  let isEarlier = false;
  function* find(run: Run): StepSearch {
    const later = yield* findNextStep(run, matches, untilMicros);
    isEarlier = later === null;
    return later ?? (yield* findPreviousStep(run, matches, run.eventCount));
  }
  // The session cancels the search when the run moves. An edit or a new selection does not move it.
  const { editedCode } = useUserCodeStatus.getState();
  const isInterrupted = (): boolean =>
    useUserCodeStatus.getState().editedCode !== editedCode ||
    pageSession.store.getState().selection !== null;
  function* findUntilInterrupted(run: Run): StepSearch {
    const search = find(run);
    for (let slice = search.next(); !isInterrupted(); slice = search.next()) {
      if (slice.done) return slice.value;
      yield;
    }
    return null;
  }
  const captionOf = (record: EventRecord | null): string => {
    if (record === null && isInterrupted()) return 'The search for the line was stopped.';
    if (record === null) return `Line ${line} has not run so far, and does not run ${limit}.`;
    return isEarlier
      ? `Line ${line} does not run again ${limit}. ${record.node} ran it last, at ${formatTime(record.atMicros)}.`
      : `${record.node} runs line ${line}.`;
  };
  pageSession.select(null);
  goToStep(pageSession, findUntilInterrupted, (record) => {
    // The run cannot stop between the servers' first starts, so select the server to show which start is meant.
    if (record?.node && !isPosition(pageSession.playback.theRun(), record))
      pageSession.select({ kind: 'node', id: record.node });
    const caption = captionOf(record);
    dismissAtEdit(caption);
    return caption;
  });
};
