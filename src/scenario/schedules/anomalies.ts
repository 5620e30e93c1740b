import { readSchedule } from '../../check/schedules/read-schedule.ts';
import type { Schedule } from '../../check/schedules/schedule.ts';
import type { ScheduleStepResult } from './play-schedule.ts';

/** A schedule that shows an anomaly if all its steps succeed and its reads return `reads`. */
export interface AnomalySchedule {
  /** Its name in the literature: `G1a`. */
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly text: string;
  readonly reads: readonly string[];
}

/** The ten anomalies that Martin Kleppmann's Hermitage tests. x and y start at 100. */
export const ANOMALIES: readonly AnomalySchedule[] = [
  {
    id: 'G0',
    title: 'Dirty write',
    summary: 'Two transactions write x and y, and the result mixes their values.',
    text: 'w1(x=1) w2(x=2) w2(y=2) w1(y=1) c1 c2 r3(x) r3(y) c3',
    reads: ['2', '1'],
  },
  {
    id: 'G1a',
    title: 'Aborted read',
    summary: 'T2 reads a value that T1 then undoes.',
    text: 'w1(x=1) r2(x) a1 c2',
    reads: ['1'],
  },
  {
    id: 'G1b',
    title: 'Intermediate read',
    summary: 'T2 reads a value that T1 replaces before it commits.',
    text: 'w1(x=1) r2(x) w1(x=2) c1 c2',
    reads: ['1'],
  },
  {
    id: 'G1c',
    title: 'Circular information flow',
    summary: 'Each transaction reads the other’s write.',
    text: 'w1(x=1) w2(y=2) r1(y) r2(x) c1 c2',
    reads: ['2', '1'],
  },
  {
    id: 'OTV',
    title: 'Observed transaction vanishes',
    summary: 'T2 sees T1’s write of x, and afterwards misses its write of y.',
    text: 'w1(x=1) r2(x) r2(y) w1(y=1) c1 c2',
    reads: ['1', '100'],
  },
  {
    id: 'PMP',
    title: 'Phantom read',
    summary: 'T1 reads a range twice, and finds a new key the second time.',
    text: 'r1(x..z) w2(z=5) c2 r1(x..z) c1',
    reads: ['x=100 y=100', 'x=100 y=100 z=5'],
  },
  {
    id: 'P4',
    title: 'Lost update',
    summary: 'Both transactions add to the same old value of x.',
    text: 'r1(x) r2(x) w1(x=120) w2(x=130) c1 c2',
    reads: ['100', '100'],
  },
  {
    id: 'G-single',
    title: 'Read skew',
    summary: 'T1 sees x before a transfer and y after it.',
    text: 'r1(x) w2(x=70) w2(y=130) c2 r1(y) c1',
    reads: ['100', '130'],
  },
  {
    id: 'G2-item',
    title: 'Write skew',
    summary: 'Each transaction checks the key that the other then changes.',
    text: 'r1(y) r2(x) w1(x=-50) w2(y=-50) c1 c2',
    reads: ['100', '100'],
  },
  {
    id: 'G2',
    title: 'Write skew on a range',
    summary: 'Both transactions find a range empty, and both insert into it.',
    text: 'r1(a..c) r2(a..c) w1(a=1) w2(b=2) c1 c2',
    reads: ['none', 'none'],
  },
];

/** Whether an anomaly occurred, or else what prevented it. `versions` means that uncommitted or newer values were hidden. */
export type AnomalyResult = 'occurs' | 'abort' | 'wait' | 'versions';

/** Returns an anomaly's schedule. */
export const scheduleOf = ({ text }: AnomalySchedule): Schedule => readSchedule(text).schedule;

/** Judges the results of an anomaly's steps. */
export const judgeAnomaly = (
  anomaly: AnomalySchedule,
  results: readonly ScheduleStepResult[],
): AnomalyResult => {
  const replies = results.map(({ reply }) => reply);
  if (replies.includes('fail')) return 'abort';
  if (replies.filter((reply) => reply !== 'ok').join() === anomaly.reads.join()) return 'occurs';
  return results.some(({ hasWaited }) => hasWaited) ? 'wait' : 'versions';
};
