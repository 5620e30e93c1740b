import { mapValues, omitBy } from 'es-toolkit/object';
import { formatPoints } from '../progress.ts';
import { ID_PADDING, objectiveElements, readObjectives } from './objectives.ts';
import type { ItemScores } from './saved-state.ts';

/** The SCORM 1.2 run-time calls that Quorate makes. Success is the string "true". */
export interface ScormApi {
  LMSInitialize(empty: ''): string;
  LMSGetValue(name: string): string;
  LMSSetValue(name: string, value: string): string;
  LMSCommit(empty: ''): string;
  LMSFinish(empty: ''): string;
}

/** A student's standing, as a learning platform stores it. */
export interface PlatformReport {
  /** From 0 to 1. */
  readonly score: number;
  readonly state: string;
  readonly itemScores?: ItemScores;
  /** The titles of the items of which `state` has only the score, for lack of room. */
  readonly omittedTitles?: readonly string[];
}

/** One visit to a SCORM package. */
export interface ScormSession {
  readonly savedState: string;
  readonly savedItemScores: ItemScores;
  readonly studentId: string;
  /** SCORM does not identify attempts, so the first visit stores an ID. It is empty in a review of an attempt without one. */
  readonly attemptId: string;
  /** The score that the platform holds, from 0 to 1. */
  readonly savedScore: number;
  /** Whether this is a review, in which nothing is recorded. */
  readonly isReadOnly: boolean;
  /** In per cent: the platform's if it has one, or else the package's. */
  readonly passMark: number | null;
  /** Whether the attempt was finished in an earlier visit. Some platforms let the work go on. */
  readonly wasSubmitted: boolean;
  /** Whether the platform gets the score only with the finished attempt. */
  readonly withholdsScore: boolean;
  /** Sends a whole report, and leaves the attempt open. Returns false if it is refused. True does not prove that it arrived. */
  readonly report: (report: PlatformReport) => boolean;
  /** Like `report`, but finishes the attempt as passed, failed or completed. */
  readonly submit: (report: PlatformReport) => boolean;
  /** In the review of a finished attempt, sends a result that the platform lacks. */
  readonly repair: (report: PlatformReport) => boolean;
  /**
   * Sends the last report a second time, from a page that is hidden or closing. A third could undo another device's work.
   * @param isFinishDelivered leaves the scores alone, because a respelled one could arrive last and stay for good
   */
  readonly repeat: (isFinishDelivered?: boolean) => void;
  /** Ends the session. Later calls do nothing. */
  readonly finish: (elapsedMillis: number) => void;
}

/** Values by their elements' names after `cmi.`. */
type Elements = Readonly<Record<string, string>>;

const STATUS = 'core.lesson_status';

const formatSessionTime = (millis: number): string =>
  [Math.min(9_999, millis / 3_600_000), (millis / 60_000) % 60, (millis / 1_000) % 60]
    .map((part) => String(Math.floor(part)).padStart(2, '0'))
    .join(':');

/** Some platforms return a boolean instead of the string. */
const succeeded = (result: string): boolean => String(result) === 'true';

const isScore = (name: string): boolean => name.includes('.score.');

/** A gradebook rounds this away. Moodle compares scores as numbers, so another spelling would be no change. */
const SCORE_NUDGE = 0.000_001;

/**
 * Returns other values with the same meaning. Moodle sends only changed values, and counts them as sent even if the
 * request fails, so these go first. They can also arrive last, or alone, and must then do no harm.
 */
const respelled = (values: Elements): Elements =>
  mapValues(values, (value, name) => {
    if (isScore(name))
      return (Number(value) + (value === '100' ? -SCORE_NUDGE : SCORE_NUDGE)).toFixed(6);
    if (name === 'core.exit') return 'suspend';
    if (name === STATUS) return value;
    return name.endsWith('.id') ? value + ID_PADDING : `${value} `;
  });

/** The status of a finished attempt. */
export type FinalStatus = 'passed' | 'failed' | 'completed';

/** Returns the status with which a score from 0 to 1 finishes an attempt. It is judged as the platform receives it, rounded. */
export const finalStatusOf = (score: number, passMark: number | null): FinalStatus => {
  if (passMark === null) return 'completed';
  return Number(formatPoints(score * 100)) >= passMark ? 'passed' : 'failed';
};

/**
 * Starts a session, or returns null if the platform refuses. Review and browse modes record no new work. The attempt stays
 * incomplete until it is submitted, because Moodle reopens any other only for review.
 */
export const startScormSession = (
  api: ScormApi,
  packagePassMark: number | null = null,
  nameAttempt: (studentId: string) => string = () => '',
): ScormSession | null => {
  if (!succeeded(api.LMSInitialize(''))) return null;
  const get = (name: string): string => String(api.LMSGetValue(`cmi.${name}`) ?? '');
  const isReadOnly = ['review', 'browse'].includes(get('core.lesson_mode'));
  const platformPassMark = Number.parseFloat(get('student_data.mastery_score'));
  const passMark = Number.isNaN(platformPassMark) ? packagePassMark : platformPassMark;
  const status = get(STATUS);
  // A finished attempt must not become incomplete again.
  let isSubmitted = ['passed', 'failed', 'completed'].includes(status);
  const isFirstVisit = ['', 'not attempted'].includes(status);
  let hasScore = get('core.score.raw') !== '';
  // A platform with its own pass mark judges any score that it holds when the student leaves.
  const withholdsScore = !Number.isNaN(platformPassMark) && !hasScore;
  let isFinished = false;
  const [studentId, savedState] = [get('core.student_id'), get('suspend_data').trimEnd()];
  const attemptId =
    get('core.lesson_location').trimEnd() || (isReadOnly ? '' : nameAttempt(studentId));
  const objectives = readObjectives(get);
  // Objectives are optional, and a platform may limit their number.
  const set = ([name, value]: readonly [string, string]): boolean =>
    succeeded(api.LMSSetValue(`cmi.${name}`, value)) || name.startsWith('objectives');
  const send = (values: Elements): boolean =>
    [...Object.entries(values).map(set), succeeded(api.LMSCommit(''))].every(Boolean);
  let latest: Elements | null = null;
  const save = ({ itemScores, score, state }: PlatformReport, exit: 'suspend' | ''): boolean => {
    if (isFinished) return false;
    // A first score of 0 says nothing, and could replace one from another device.
    hasScore ||= isSubmitted || (!withholdsScore && score > 0);
    latest = {
      suspend_data: state,
      ...(objectives && itemScores && objectiveElements(objectives, itemScores)),
      ...(hasScore && {
        'core.score.min': '0',
        'core.score.max': '100',
        'core.score.raw': formatPoints(score * 100),
      }),
      'core.lesson_location': attemptId,
      [STATUS]: isSubmitted ? finalStatusOf(score, passMark) : 'incomplete',
      'core.exit': exit,
    };
    // A status has no second spelling, so it returns to that of the launch.
    send({ ...respelled(latest), [STATUS]: isFirstVisit ? 'incomplete' : status });
    return send(latest);
  };
  // Moodle turns "not attempted" into "completed" on exit, and platforms may discard state unless suspended.
  // Its first commit also sends every objective back, which is harmless only while they are fresh.
  if (!isReadOnly)
    send({
      'core.exit': 'suspend',
      'core.lesson_location': attemptId,
      ...(isFirstVisit && { [STATUS]: 'incomplete' }),
    });
  return {
    savedState,
    savedItemScores: objectives ?? new Map(),
    attemptId,
    savedScore: (Number.parseFloat(get('core.score.raw')) || 0) / 100,
    studentId,
    isReadOnly,
    passMark,
    wasSubmitted: isSubmitted,
    withholdsScore,
    report: (report) => isReadOnly || save(report, 'suspend'),
    submit: (report) => {
      isSubmitted = true;
      return isReadOnly || save(report, '');
    },
    repair: (report) => isSubmitted && save(report, ''),
    repeat: (isFinishDelivered = false) => {
      if (latest === null || isFinished) return;
      // These go as beacons, in any order, so the status stays as it is.
      send(omitBy(respelled(latest), (_, name) => isFinishDelivered && isScore(name)) as Elements);
      send(latest);
      latest = null;
    },
    finish: (elapsedMillis) => {
      if (isFinished) return;
      isFinished = true;
      if (!isReadOnly) send({ 'core.session_time': formatSessionTime(elapsedMillis) });
      api.LMSFinish('');
    },
  };
};
