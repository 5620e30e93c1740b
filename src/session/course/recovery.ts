/*
 * Manages the device's copy of a SCORM attempt. All browser tabs of the attempt work on that copy, and each visit
 * merges the platform's copy into it.
 */

import * as v from 'valibot';
import type { Item } from '../../course/items/item.ts';
import { decodeScores } from '../../course/platforms/saved-state.ts';
import type { ScormSession } from '../../course/platforms/scorm.ts';
import { withFinalAnswers } from '../../course/progress.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import { writeLocalStorage } from '../storage/local.ts';
import { loadStoredValue } from '../storage/values.ts';
import { backUpWork } from './backup.ts';
import { restoreFromPlatform } from './platform.ts';
import { useWorkStorage } from './storage.ts';
import { mergeStudentWork, readStudentWork } from './stored-work.ts';

const scopeOf = (studentId: string, attemptId: string): string =>
  `.attempt.${hashOf([studentId, attemptId])}`;

/**
 * How long a newly created attempt ID is shared with other tabs. A platform reads an attempt before the package loads,
 * so a tab can miss the ID that another tab has just stored there.
 */
const LAUNCH_MILLIS = 60_000;

const unusedSchema = v.object({ id: v.string(), atMillis: v.number() });

const unusedKey = (studentId: string): string =>
  `quorate.new-attempt.${hashOf([studentId, location.pathname])}`;

/**
 * Returns an ID for an attempt that has none. Tabs that open at about the same time get the same ID, until one of them
 * does some work.
 */
export const createScormAttemptId = (studentId: string): string => {
  const unused = loadStoredValue(unusedKey(studentId), unusedSchema);
  if (unused !== null && Date.now() - unused.atMillis < LAUNCH_MILLIS) return unused.id;
  const id = crypto.getRandomValues(new Uint32Array(2)).join('-');
  if (studentId !== '')
    writeLocalStorage(unusedKey(studentId), JSON.stringify({ id, atMillis: Date.now() }));
  return id;
};

/** Records that the current attempt's ID is in use, so that a later attempt gets a new one. */
export const markScormAttemptUsed = ({ studentId }: ScormSession): void =>
  void writeLocalStorage(unusedKey(studentId), null);

/**
 * Merges everything that the platform has stored into the device's copy of this student's attempt. Until the signal
 * aborts, it also backs that copy up, since a login to the platform may clear local storage.
 */
export const openScormAttempt = async (
  scorm: ScormSession,
  items: readonly Item[],
  signal: AbortSignal,
): Promise<void> => {
  const { attemptId, savedItemScores, savedState, studentId } = scorm;
  const [learner, scope] = [hashOf(studentId).slice(0, 8), scopeOf(studentId, attemptId)];
  await backUpWork([scope, `.${learner}`], signal);
  useWorkStorage.setState({ learner });
  if (scorm.wasSubmitted) markScormAttemptUsed(scorm);
  restoreFromPlatform(items, savedState, attemptId === '' ? null : scope);
  mergeStudentWork(items, decodeScores(items, savedItemScores));
  // Make open answers final. The platform's score has already counted an option that was chosen but not yet marked, so
  // the page must count it too.
  mergeStudentWork(items, withFinalAnswers(readStudentWork(items)));
};

/**
 * Ends the attempt's storage on the device. Further work is kept only in memory, so that practice after the attempt
 * never counts as part of it.
 */
export const closeScormAttempt = (items: readonly Item[]): void => {
  const work = readStudentWork(items);
  useWorkStorage.setState({ attemptScope: null, pendingRows: {} });
  mergeStudentWork(items, work);
};
