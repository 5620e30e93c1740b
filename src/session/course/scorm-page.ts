import { COURSE_HOME } from '../../course/built-in-address.ts';
import { loadSavedItems } from '../../course/load-course.ts';
import { type ScormApi, startScormSession } from '../../course/platforms/scorm.ts';
import { readClock } from '../../runtime/clock.ts';
import { replaceAddress } from '../routing/browser-history.ts';
import { saveWhenHidden } from '../storage/page-hidden.ts';
import { enterCourse, loadCourseAt } from './enter.ts';
import { nameAttempt, openAttempt } from './recovery.ts';
import { recordAttempt, reviewAttempt } from './scorm-attempt.ts';
import { useWorkStorage } from './storage.ts';

const findApi = (frame: Window | null): ScormApi | null => {
  if (frame === null) return null;
  try {
    const api: ScormApi | undefined = Reflect.get(frame, 'API');
    if (typeof api?.LMSInitialize === 'function') return api;
  } catch {
    // This frame has another origin, but one above it may not.
  }
  return frame.parent === frame ? null : findApi(frame.parent);
};

const NOT_CONNECTED =
  'No learning platform is connected. Your work stays on this device and your score is not reported.';
const RETRY_MILLIS = 10_000;

/** Connects a SCORM package to its platform and restores the student's work. Call it before routing starts. */
export const connectScorm = async (): Promise<void> => {
  if (location.hash === '') replaceAddress(COURSE_HOME, { state: null });
  const api = findApi(window) ?? findApi(window.top?.opener ?? null);
  const passMark = Number(document.documentElement.dataset['passMark']) || null;
  const scorm = api && startScormSession(api, passMark, nameAttempt);
  const course = await loadCourseAt(COURSE_HOME);
  if (scorm === null) useWorkStorage.setState({ platformProblem: NOT_CONNECTED });
  else {
    const savedItems = await loadSavedItems(course);
    openAttempt(scorm, savedItems);
    if (scorm.isReadOnly) await reviewAttempt(scorm, course, savedItems);
    const resend = scorm.isReadOnly ? () => {} : recordAttempt(scorm, course, savedItems);
    setInterval(resend, RETRY_MILLIS);
    saveWhenHidden(resend);
    window.addEventListener('pagehide', ({ persisted }) => {
      resend();
      if (!persisted) scorm.finish(readClock());
    });
  }
  enterCourse(course, COURSE_HOME);
};
