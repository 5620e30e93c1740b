import { isEqual } from 'es-toolkit/predicate';
import type { Item } from '../../course/items/item.ts';
import type { LoadedCourse } from '../../course/load-course.ts';
import { decodeState } from '../../course/platforms/saved-state.ts';
import {
  finalStatusOf,
  type PlatformReport,
  type ScormSession,
} from '../../course/platforms/scorm.ts';
import { formatPoints } from '../../course/progress.ts';
import { createGlobalStore } from '../../runtime/stores.ts';
import { saveWhenHidden } from '../storage/page-hidden.ts';
import { buildPlatformReport, reportWorkChangesToPlatform } from './platform.ts';
import { closeScormAttempt, markScormAttemptUsed } from './recovery.ts';
import { STALE_VISIT_MINUTES, watchVisitStaleness } from './stale-visit.ts';
import { readWorkTable, useWorkStorage, writeWorkRow } from './storage.ts';
import { subscribeToWorkBatched } from './watch-work.ts';

/** A student's attempt at a SCORM package, which stays open until they finish it. */
export interface ScormAttempt {
  /** A sentence about the attempt's status. */
  readonly summary: string;
  /** The titles of the items whose work stays in this browser, because the platform has room only for their scores. */
  readonly omittedTitles?: readonly string[] | undefined;
  /**
   * True once this visit has stopped saving to the platform, because it was idle for so long that another device may
   * have saved newer work.
   */
  readonly isStale?: boolean;
  /** The actions for finishing the attempt. Null once the student has finished, or the visit is stale. */
  readonly finishing: {
    /** Returns paragraphs that explain what finishing now would mean. */
    readonly explain: () => Promise<readonly string[]>;
    readonly confirm: () => Promise<void>;
  } | null;
}

/** The store of the current attempt, which is null unless a learning platform is recording this visit. */
export const useScormAttempt = createGlobalStore<{ readonly attempt: ScormAttempt | null }>(() => ({
  attempt: null,
}));

/** The tolerance for comparing scores. Platforms store a percentage with two decimals. */
const SCORE_ROUNDING = 0.0001;
const RETRY_MILLIS = 10_000;

const IF_STILL_REFUSED =
  'It is sent again every few seconds. If this warning stays while you are online, log in and open the activity again in this browser.';
const NOT_SAVED = `The learning platform did not receive your last answer. ${IF_STILL_REFUSED}`;
const NOT_SUBMITTED = `The learning platform did not receive your finished attempt. ${IF_STILL_REFUSED}`;
/** Explains why a stale visit has stopped writing. */
export const STALE_VISIT_WARNING = `This page was not used for ${STALE_VISIT_MINUTES} minutes, so it has stopped saving to the learning platform, which may have newer work from another device. Reopen the activity to continue. Your work stays in this browser, and is sent then.`;
const REOPENED =
  'You have finished this attempt, but the platform lets you go on. New work updates your result.';
const FINISHED = 'You have finished this attempt, so nothing more is recorded.';
const NOT_RECORDED =
  'The learning platform has opened this for review. Nothing that you do in this visit is recorded.';
const REPAIRED =
  'The platform’s score was lower than your result, so it was sent again. If your grade is still too low, export your progress and send the file to your lecturer.';

/**
 * The name of the stored row that counts how often the attempt has been finished. Other browser tabs watch it to learn
 * of a finish.
 */
const FINISH_COUNT = 'finishes';

const countFinishes = (): number => Number(readWorkTable('results').get(FINISH_COUNT)) || 0;

const exceedsPlatform = ({ score }: PlatformReport, { savedScore }: ScormSession): boolean =>
  score > savedScore + SCORE_ROUNDING;

/** Opens a finished attempt for review. If the platform's score is too low, the result is sent again. */
export const reviewScormAttempt = async (
  scorm: ScormSession,
  course: LoadedCourse,
  savedItems: readonly Item[],
): Promise<void> => {
  closeScormAttempt(savedItems);
  const report = await buildPlatformReport(course, savedItems);
  const isRepaired = exceedsPlatform(report, scorm) && scorm.repair(report);
  useWorkStorage.setState({
    platformProblem: isRepaired ? `${NOT_RECORDED} ${REPAIRED}` : NOT_RECORDED,
  });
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
    'Before you change devices, exit the activity.',
    withholdsScore
      ? 'The platform gets your score only when you finish, so finish before the deadline.'
      : 'The platform has your current score, and shows the attempt as incomplete until you finish.',
    ...(passMark === null ? [] : [`The pass mark is ${passMark}%.`]),
  ].join(' ');

const updateAttempt = (changes: Partial<ScormAttempt>): void =>
  useScormAttempt.setState(({ attempt }) => ({ attempt: attempt && { ...attempt, ...changes } }));

/**
 * Returns a function that sends a report to the platform. Until the signal aborts, the last report is sent again
 * whenever it may have been lost.
 */
const createSender = (scorm: ScormSession, signal: AbortSignal) => {
  let resend = (): void => {};
  let isDelivered = false;
  const isStale = watchVisitStaleness(() => {
    if (isDelivered) return;
    useWorkStorage.setState({ platformProblem: STALE_VISIT_WARNING, hasUnsentWork: false });
    updateAttempt({
      summary: 'To continue or finish, reopen the activity.',
      finishing: null,
      isStale: true,
    });
  }, signal);
  const send = (report: PlatformReport, isFinal = false): void => {
    markScormAttemptUsed(scorm);
    if (isStale()) return;
    resend = () => send(report, isFinal);
    // Also check that the browser is online, because Moodle reports success for a commit that it cannot send.
    const isSaved = (isFinal ? scorm.submit(report) : scorm.report(report)) && navigator.onLine;
    const [saved, refused] = isFinal ? [FINISHED, NOT_SUBMITTED] : [null, NOT_SAVED];
    useWorkStorage.setState({
      platformProblem: isSaved ? saved : refused,
      hasUnsentWork: !isSaved,
    });
    updateAttempt({ omittedTitles: report.omittedTitles });
    if (!isFinal) return;
    isDelivered = isSaved;
    const result = describeResult(report.score, scorm.passMark);
    const summary = isSaved ? `You finished with ${result}.` : `Sending ${result}.`;
    updateAttempt({ summary, finishing: null });
  };
  const timer = setInterval(() => {
    if (!isStale() && useWorkStorage.getState().hasUnsentWork) resend();
  }, RETRY_MILLIS);
  signal.addEventListener('abort', () => clearInterval(timer));
  window.addEventListener('online', () => resend(), { signal });
  const stopRepeating = saveWhenHidden(() => isStale() || scorm.repeat(isDelivered));
  signal.addEventListener('abort', stopRepeating);
  return send;
};

/** Reports the student's work until they finish the attempt or the signal aborts, and offers finishing in `useScormAttempt`. */
export const reportScormAttempt = async (
  scorm: ScormSession,
  course: LoadedCourse,
  savedItems: readonly Item[],
  signal: AbortSignal,
): Promise<void> => {
  // Count answers whose outcome has not been shown yet, because a student may close the window straight after the last
  // answer.
  const options = { countsOpenAnswers: true, savedScore: scorm.savedScore };
  const send = createSender(scorm, signal);
  const explain = async (): Promise<readonly string[]> => {
    const { score } = await buildPlatformReport(course, savedItems, options);
    return [
      `You would finish with ${describeResult(score, scorm.passMark)}.`,
      'After that you cannot change an answer or improve this score. If your lecturer allows another attempt, it starts empty.',
      'To take a break, just leave: you do not need to finish.',
    ];
  };
  let isOpen = true;
  const finishCount = countFinishes();
  const confirm = async (): Promise<void> => {
    isOpen = false;
    writeWorkRow('results', FINISH_COUNT, finishCount + 1);
    closeScormAttempt(savedItems);
    send(await buildPlatformReport(course, savedItems, options), true);
  };
  const attempt = scorm.wasSubmitted
    ? { summary: REOPENED, finishing: null }
    : { summary: describeOpenAttempt(scorm), finishing: { explain, confirm } };
  useScormAttempt.setState({ attempt });

  const opening = await buildPlatformReport(course, savedItems, options);
  const [own, saved] = [opening.state, scorm.savedState].map((each) =>
    decodeState(savedItems, each),
  );
  updateAttempt({ omittedTitles: opening.omittedTitles });
  if (exceedsPlatform(opening, scorm) || !isEqual(own, saved ?? {}))
    send({ ...opening, score: Math.max(opening.score, scorm.savedScore) });

  // Check `isOpen` when sending, because a report may still be being computed when the student finishes.
  const stopReports = reportWorkChangesToPlatform(
    course,
    savedItems,
    (each) => isOpen && send(each),
    options,
  );
  const stopWatching = subscribeToWorkBatched(() => {
    const isFinishedElsewhere = isOpen && countFinishes() > finishCount;
    if (isFinishedElsewhere && !useScormAttempt.getState().attempt?.isStale)
      confirm().catch(reportError);
  });
  for (const stop of [stopReports, stopWatching]) signal.addEventListener('abort', stop);
};
