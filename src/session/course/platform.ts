import { isScoredByChecks, scoreByChecks } from '../../course/checks/score.ts';
import type { Item } from '../../course/items/item.ts';
import { countQuestions, type LoadedCourse } from '../../course/load-course.ts';
import { decodeState, encodeScores, encodeState } from '../../course/platforms/saved-state.ts';
import type { PlatformReport } from '../../course/platforms/scorm.ts';
import { measureProgress, withFinalAnswers } from '../../course/progress.ts';
import { useWorkStorage } from './storage.ts';
import { mergeWork, readWork } from './stored-work.ts';
import { watchWork } from './watch-work.ts';

/** Platforms store a percentage with two decimals. */
export const SCORE_ROUNDING = 0.0001;

/** Switches from the device's own progress to the state that a platform saved for its student. */
export const restoreFromPlatform = (
  items: readonly Item[],
  state: string,
  attemptScope: string | null = null,
): void => {
  const work = decodeState(items, state);
  const platformProblem =
    work === null ? 'Your saved work could not be read. New answers will replace it.' : null;
  useWorkStorage.setState({ isOnPlatform: true, attemptScope, pendingRows: {}, platformProblem });
  mergeWork(items, work ?? {});
};

interface ReportOptions {
  readonly countsOpenAnswers?: boolean;
  /** The score that the platform holds, if it is known. */
  readonly savedScore?: number | null;
  /** Whether the page has work that the platform lacks. */
  readonly hasRecoveredWork?: boolean;
}

/** Returns the report of the present work on `savedItems`. These include the items inside lessons, which earn no points. */
export const measureReport = async (
  course: LoadedCourse,
  savedItems: readonly Item[],
  { countsOpenAnswers = false, savedScore = null }: ReportOptions = {},
): Promise<PlatformReport> => {
  const { items } = course;
  const work = readWork(savedItems);
  const progress = await measureProgress(items, countsOpenAnswers ? withFinalAnswers(work) : work);
  const total = countQuestions(items);
  const earned =
    scoreByChecks(course, progress)?.score ??
    (total === 0 ? progress.done / items.length : progress.points / total);
  // The platform may hold a score that was earned before the course had checks. Best attempts never fall.
  const lowestScore = isScoredByChecks(course) ? (savedScore ?? 0) : 0;
  return {
    state: encodeState(savedItems, work),
    itemScores: encodeScores(savedItems, work),
    score: Math.max(earned, lowestScore),
  };
};

/**
 * Sends a report whenever the work on `savedItems` changes. Opening a course reports only if work was recovered or is
 * worth more than `savedScore`, which a failed save can leave behind.
 */
export const reportChanges = (
  course: LoadedCourse,
  savedItems: readonly Item[],
  send: (report: PlatformReport) => void,
  options: ReportOptions = {},
): (() => void) => {
  const { hasRecoveredWork = false, savedScore = null } = options;
  let latest = encodeState(savedItems, readWork(savedItems));
  const report = async (isOpening = false): Promise<void> => {
    const state = encodeState(savedItems, readWork(savedItems));
    if (state === latest && !isOpening) return;
    latest = state;
    const measured = await measureReport(course, savedItems, options);
    const isWorthMore = measured.score > (savedScore ?? 1) + SCORE_ROUNDING;
    if (state === latest && (!isOpening || hasRecoveredWork || isWorthMore)) send(measured);
  };
  if (savedScore !== null) void report(true).catch(reportError);
  return watchWork(() => void report().catch(reportError));
};
