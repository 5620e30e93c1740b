import type { Item } from '../../course/items/item.ts';
import type { LoadedCourse } from '../../course/load-course.ts';
import { decodeState, encodeState } from '../../course/platforms/saved-state.ts';
import {
  finalStatusOf,
  type PlatformReport,
  type ScormSession,
} from '../../course/platforms/scorm.ts';
import { formatPoints } from '../../course/progress.ts';
import { createGlobalStore } from '../../runtime/stores.ts';
import { measureReport, reportChanges, SCORE_ROUNDING } from './platform.ts';
import { closeAttempt, markAttemptUsed } from './recovery.ts';
import { readTable, useWorkStorage, writeRow } from './storage.ts';
import { readWork } from './stored-work.ts';
import { watchWork } from './watch-work.ts';

/** A student's attempt at a SCORM package, which stays open until they finish it. */
export interface Attempt {
  /** Says how the attempt stands. */
  readonly summary: string;
  /** Null once the student has finished. */
  readonly finishing: {
    /** Says what finishing now would mean, in paragraphs. */
    readonly explain: () => Promise<readonly string[]>;
    readonly confirm: () => Promise<void>;
  } | null;
}

/** The attempt is null unless a platform records this visit. */
export const useAttempt = createGlobalStore<{ readonly attempt: Attempt | null }>(() => ({
  attempt: null,
}));

const NOT_SAVED =
  'The learning platform did not save your last answer. Keep this page open: it is sent again every few seconds.';
const NOT_SUBMITTED =
  'The learning platform did not receive your finished attempt. Keep this page open: it is sent again every few seconds.';
const REOPENED =
  'You have finished this attempt, but the platform lets you go on. New work updates your result.';
const FINISHED = 'You have finished this attempt, so nothing more is recorded.';
const NOT_RECORDED =
  'The learning platform has opened this for review. Nothing that you do in this visit is recorded.';
const REPAIRED =
  'A visit on another device had lowered your result, so it was sent again. If your grade is still too low, export your progress and send the file to your lecturer.';

/** The row that tells the attempt's other tabs that it has been finished. */
const FINISH_COUNT = 'finishes';

const countFinishes = (): number => Number(readTable('results').get(FINISH_COUNT)) || 0;

/** Returns what a saved state holds apart from readings, as a text to compare. */
const answersIn = (items: readonly Item[], state: string): string =>
  JSON.stringify(
    Object.entries(decodeState(items, state) ?? {}).filter(
      ([, work]) => Object.keys(work).length > 0,
    ),
  );

const hasRecoveredWork = ({ savedState }: ScormSession, items: readonly Item[]): boolean =>
  answersIn(items, encodeState(items, readWork(items))) !== answersIn(items, savedState);

/** Opens a finished attempt for review. If a visit that was left open has overwritten its result, that is sent again. */
export const reviewAttempt = async (
  scorm: ScormSession,
  course: LoadedCourse,
  savedItems: readonly Item[],
): Promise<void> => {
  closeAttempt(savedItems);
  useWorkStorage.setState({ platformProblem: NOT_RECORDED });
  if (!scorm.wasSubmitted || !hasRecoveredWork(scorm, savedItems)) return;
  const report = await measureReport(course, savedItems, { countsOpenAnswers: true });
  if (report.score <= scorm.savedScore + SCORE_ROUNDING) return;
  scorm.repair(report);
  useWorkStorage.setState({ platformProblem: `${NOT_RECORDED} ${REPAIRED}` });
};

const describeResult = (score: number, passMark: number | null): string => {
  const result = `a score of ${formatPoints(score * 100)}%`;
  if (passMark === null) return result;
  const verb = finalStatusOf(score, passMark) === 'passed' ? 'reaches' : 'is below';
  return `${result}, which ${verb} the pass mark of ${passMark}%`;
};

const describeOpenAttempt = ({ passMark, withholdsScore }: ScormSession): string =>
  [
    'Your work is saved, and you can leave and continue as often as you like.',
    'Before you change devices, exit the activity. If work is ever missing, open the activity again on the device where you did it.',
    withholdsScore
      ? 'The platform gets your score only when you finish, so finish before the deadline.'
      : 'The platform has your current score, and shows the attempt as incomplete until you finish.',
    ...(passMark === null ? [] : [`The pass mark is ${passMark}%.`]),
  ].join(' ');

/**
 * Reports the student's work until they finish the attempt, and offers finishing in `useAttempt`. Returns a function
 * that sends again whatever the platform has refused.
 */
export const recordAttempt = (
  scorm: ScormSession,
  course: LoadedCourse,
  savedItems: readonly Item[],
): (() => void) => {
  // A student may close the window straight after the last answer.
  const options = {
    countsOpenAnswers: true,
    savedScore: scorm.savedScore,
    hasRecoveredWork: hasRecoveredWork(scorm, savedItems),
  };
  let savedAnswers: string | null = answersIn(savedItems, scorm.savedState);
  let unsent: (() => void) | null = null;
  const send = (report: PlatformReport, isFinal = false): void => {
    markAttemptUsed(scorm);
    const answers = answersIn(savedItems, report.state);
    const isSaved = isFinal
      ? scorm.submit(report)
      : scorm.report({ ...report, isReadingOnly: answers === savedAnswers });
    savedAnswers = isSaved ? answers : null;
    unsent = isSaved ? null : () => send(report, isFinal);
    const [saved, refused] = isFinal ? [FINISHED, NOT_SUBMITTED] : [null, NOT_SAVED];
    useWorkStorage.setState({
      platformProblem: isSaved ? saved : refused,
      hasUnsentWork: !isSaved,
    });
    if (!isFinal) return;
    const result = describeResult(report.score, scorm.passMark);
    const summary = isSaved ? `You finished with ${result}.` : `Sending ${result}.`;
    useAttempt.setState({ attempt: { summary, finishing: null } });
  };
  let isOpen = true;
  // A report can still be in progress when the student finishes.
  reportChanges(course, savedItems, (report) => isOpen && send(report), options);
  const explain = async (): Promise<readonly string[]> => {
    const { score } = await measureReport(course, savedItems, options);
    return [
      `You would finish with ${describeResult(score, scorm.passMark)}.`,
      'After that you cannot change an answer or improve this score. If your lecturer allows another attempt, it starts empty.',
      'To take a break, just leave: you do not need to finish.',
    ];
  };
  const finishCount = countFinishes();
  const confirm = async (): Promise<void> => {
    isOpen = false;
    writeRow('results', FINISH_COUNT, finishCount + 1);
    closeAttempt(savedItems);
    send(await measureReport(course, savedItems, options), true);
  };
  watchWork(() => {
    if (isOpen && countFinishes() > finishCount) confirm().catch(reportError);
  });
  const attempt = scorm.wasSubmitted
    ? { summary: REOPENED, finishing: null }
    : { summary: describeOpenAttempt(scorm), finishing: { explain, confirm } };
  useAttempt.setState({ attempt });
  return () => unsent?.();
};
