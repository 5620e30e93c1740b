import type { ScormApi } from '../platforms/scorm.ts';

/**
 * Returns a SCORM activity that follows the rules observed in Moodle 4.4 with its default settings. It uses nothing
 * outside itself, so that a browser test can send its source to a page.
 *
 * - Leaving turns "not attempted" into "completed". With a mastery score, it also passes or fails any score held.
 * - A passed, failed or completed attempt reopens for review, in which a commit is still stored.
 * - A new attempt is allowed only after such an attempt, and starts empty. The grade is that of the best attempt.
 * - A commit sends only changed values, and counts them as sent even if the request fails. A score is text at the
 *   launch, and a number once it is set. The first commit sends every objective back.
 * - Without a network, a commit stores nothing and returns "true". After its login has ended, it returns "false".
 * - A hidden or closing page commits by beacon, which returns "true". Beacons can arrive in any order.
 * - A login clears the browser's local storage.
 * - A visit reads the values of its launch, and never sees another's. The last commit of each element wins, even
 *   after the attempt is finished.
 */
export const moodleActivity = (masteryScore = '', studentId = 'student') => {
  const [STATUS, SCORE] = ['cmi.core.lesson_status', 'cmi.core.score.raw'];
  const attempts: Record<string, string>[] = [{}];
  const logins = new Map<string, number>();
  let beacons: (() => void)[] | null = null;
  const latest = (): Record<string, string> => attempts.at(-1) ?? {};
  const isOver = (): boolean => ['passed', 'failed', 'completed'].includes(latest()[STATUS] ?? '');
  const activity = {
    isDown: false,
    /** What the platform's reports show. The gradebook keeps five decimals. */
    standing: () => ({
      attempt: attempts.length,
      status: latest()[STATUS],
      grade: Number(Math.max(...attempts.map((each) => Number(each[SCORE] ?? 0))).toFixed(5)),
    }),
    stored: latest,
    logOut: (browser = ''): void => void logins.set(browser, (logins.get(browser) ?? 0) + 1),
    logIn: (storage: Pick<Storage, 'clear'>, browser = ''): void => {
      activity.logOut(browser);
      storage.clear();
    },
    /** Runs an action whose commits are beacons, and returns a function for each that delivers it. */
    sendBeacons: (action: () => void): readonly (() => void)[] => {
      const sent: (() => void)[] = [];
      beacons = sent;
      action();
      beacons = null;
      return sent;
    },
    enter: ({ newAttempt = false, browser = '' } = {}): ScormApi => {
      if (newAttempt && isOver()) attempts.push({});
      const [attempt, login] = [latest(), logins.get(browser)];
      const values: Record<string, string | number> = {
        [STATUS]: 'not attempted',
        ...attempt,
        'cmi.core.student_id': studentId,
        'cmi.objectives._children': 'id,score,status',
        'cmi.objectives._count': String(
          Object.keys(attempt).filter((name) => name.endsWith('.id')).length,
        ),
        'cmi.core.lesson_mode': isOver() ? 'review' : 'normal',
        'cmi.student_data.mastery_score': masteryScore,
      };
      const sent = Object.fromEntries(
        Object.entries(values).filter(([name]) => !/objectives\.\d/.test(name)),
      );
      const commit = (): string => {
        const changes = Object.entries(values).filter(([name, value]) => sent[name] !== value);
        Object.assign(sent, values);
        if (activity.isDown) return 'true';
        const isLoggedIn = logins.get(browser) === login;
        const deliver = (): void => {
          if (isLoggedIn) for (const [name, value] of changes) attempt[name] = String(value);
        };
        if (beacons === null) deliver();
        else beacons.push(deliver);
        return String(isLoggedIn || beacons !== null);
      };
      return {
        LMSInitialize: () => 'true',
        LMSGetValue: (name) => String(values[name] ?? ''),
        LMSSetValue: (name, value) => {
          values[name] = name.includes('.score.') ? Number(value) : value;
          return 'true';
        },
        LMSCommit: commit,
        LMSFinish: () => {
          if (values[STATUS] === 'not attempted') values[STATUS] = 'completed';
          if (masteryScore !== '' && (values[SCORE] ?? '') !== '')
            values[STATUS] = Number(values[SCORE]) >= Number(masteryScore) ? 'passed' : 'failed';
          return commit();
        },
      };
    },
  };
  return activity;
};
