import { Scorm12API } from 'scorm-again/scorm12';
import { describe, expect, test } from 'vitest';
import { hashOf } from '../../sim/run/fingerprint.ts';
import { courseLimits, itemBlocksOf } from '../course.ts';
import { parseCourse } from '../course-text.ts';
import { createRandom } from '../exercises/generator.ts';
import { lessons } from '../lessons/library.ts';
import { loadLesson } from '../lessons/load-lesson.ts';
import { loadCourse } from '../load-course.ts';
import { HOMEWORK, perfectWork } from '../testing/homework.ts';
import { moodleActivity } from '../testing/moodle.ts';
import { decodeState, encodeState } from './saved-state.ts';
import { startScormSession } from './scorm.ts';

const course = await loadCourse(parseCourse(HOMEWORK));
const work = await perfectWork(course);

test('saved state restores all work, even after the course is reordered', () => {
  const { state } = encodeState(course.items, work);
  expect(decodeState(course.items.toReversed(), state)).toEqual(work);
  expect(decodeState(course.items, state.slice(0, -5))).toBeNull();
});

test('the largest course keeps every answer and score within 4,096 characters', () => {
  const noise = (seed) => Number.parseInt(hashOf(String(seed)).slice(0, 6), 16);
  const options = [...'abcde'].map((text) => ({ text }));
  const answers = Array.from({ length: courseLimits.questions }, (_, index) => {
    const option = noise(index) % 5;
    return {
      question: '',
      option,
      answer: options[option].text,
      status: ['open', 'predicted', 'late'][noise(index) % 3],
    };
  });
  const inLessons = lessons.flatMap(({ id }) => itemBlocksOf(loadLesson(id))).length;
  const others = Array.from({ length: courseLimits.items + inLessons }, (_, index) => ({
    key: `challenge/${noise(index)}`,
    score: (noise(index) % 10_000) / 10_000,
  }));
  const readings = Array.from({ length: courseLimits.units + 1 + lessons.length }, (_, index) => ({
    key: `chapter/${noise(index)}`,
  }));
  const opened = Object.fromEntries(readings.map(({ key }) => [key, {}]));
  const items = [
    ...readings,
    { key: 'long', story: { asks: answers.map(() => ({ question: '', options })) } },
    ...others,
  ];
  const results = others.map(({ key, score }) => [
    key,
    { score, moves: [1, 2, 3].map((move) => hashOf(key + move)) },
  ]);
  const { state } = encodeState(items, {
    long: { answers },
    ...opened,
    ...Object.fromEntries(results),
  });
  expect(state.length).toBeLessThanOrEqual(4_096);
  expect(decodeState(items, state)).toMatchObject({
    long: { answers },
    ...opened,
    ...Object.fromEntries(others.map(({ key, score }) => [key, { score }])),
  });
});

test('a full state leaves out only the work that it must, and names it', () => {
  const random = createRandom('state', 1);
  for (let round = 0; round < 30; round++) {
    const items = Array.from({ length: 6 }, (_, index) => ({ key: `lab/${index}` }));
    const codeOf = (key) => {
      const lines = Array.from({ length: random.integer(1, 250) }, (_, line) => line);
      const variety = random.pick([3, 250]);
      return lines.map((line) => hashOf([round, key, line % variety])).join();
    };
    const labs = Object.fromEntries(items.map(({ key }) => [key, { code: codeOf(key), score: 1 }]));
    const { omitted, state } = encodeState(items, labs);
    const kept = decodeState(items, state);
    for (const item of items) {
      const { key } = item;
      expect(kept[key]).toEqual(omitted.includes(item) ? { score: 1 } : labs[key]);
      if (omitted.includes(item))
        expect(encodeState(items, { ...kept, [key]: labs[key] }).omitted).not.toEqual([]);
    }
  }
});

const platform = (cmi = {}) => {
  const api = new Scorm12API({ logLevel: 5 });
  api.loadFromJSON({ cmi });
  return api;
};

test('a first visit is incomplete, suspended and has no score', () => {
  const api = platform();
  startScormSession(api).finish(61_000);
  expect(api.renderCMIToJSONObject().cmi.core).toMatchObject({
    lesson_status: 'incomplete',
    exit: 'suspend',
    session_time: '00:01:01',
    score: { raw: '' },
  });
});

test.each([
  ['', null, 'completed'],
  ['', 60, 'passed'],
  ['', 70, 'failed'],
  ['60', null, 'passed'],
  ['70', 60, 'failed'],
  ['66.67', null, 'passed'],
])(
  'two thirds with the platform’s pass mark "%s" and the package’s %s finishes as %s',
  (mark, own, status) => {
    const api = platform(mark ? { student_data: { mastery_score: mark } } : {});
    expect(startScormSession(api, own).submit({ score: 2 / 3, state: 'a' })).toBe(true);
    expect([api.cmi.core.lesson_status, api.cmi.core.score.raw]).toEqual([status, '66.67']);
  },
);

test('review mode writes nothing', () => {
  const api = platform({ core: { lesson_mode: 'review' }, suspend_data: 'old' });
  startScormSession(api).report({ score: 1, state: 'new' });
  expect([api.cmi.suspend_data, api.cmi.core.score.raw]).toEqual(['old', '']);
});

test('a refused commit is reported', () => {
  const api = Object.assign(platform(), { LMSCommit: () => 'false' });
  expect(startScormSession(api).report({ score: 1, state: 'a' })).toBe(false);
});

test('a finished attempt that a platform reopens for work is judged again, and never becomes incomplete', () => {
  const api = platform({ core: { lesson_status: 'failed', score: { raw: '40' } } });
  startScormSession(api, 60).report({ score: 0.8, state: 'a' });
  expect([api.cmi.core.lesson_status, api.cmi.core.score.raw]).toEqual(['passed', '80']);
});

describe('in Moodle', () => {
  const sit = (moodle, passMark, work, options = {}) => {
    const session = startScormSession(moodle.enter(options), passMark);
    work(session);
    session.finish(1_000);
    return session;
  };

  test.each([
    ['no pass mark', '', null, 'completed'],
    ['the package’s pass mark', '', 60, 'passed'],
    ['the platform’s pass mark', '60', null, 'passed'],
  ])(
    'with %s, work goes on over many sittings until the student finishes',
    (_, mastery, passMark, status) => {
      const moodle = moodleActivity(mastery);
      let saved = '';
      for (const score of [0, 0.25, 0.75, 1]) {
        const session = sit(moodle, passMark, ({ report }) =>
          report({ score, state: `at ${score}` }),
        );
        expect(session).toMatchObject({ isReadOnly: false, savedState: saved });
        // Its own pass mark would make Moodle end the attempt as soon as it held a score.
        expect(moodle.standing()).toMatchObject({
          status: 'incomplete',
          grade: mastery ? 0 : score * 100,
        });
        saved = `at ${score}`;
      }
      sit(moodle, passMark, ({ submit }) => submit({ score: 1, state: saved }));
      expect(moodle.standing()).toEqual({ attempt: 1, status, grade: 100 });
      expect(sit(moodle, passMark, () => {})).toMatchObject({
        isReadOnly: true,
        savedState: saved,
      });
    },
  );

  test('an overlapping visit keeps the items’ scores that it has not raised', () => {
    const moodle = moodleActivity();
    const scores = (reading, check) => new Map(Object.entries({ reading, check }));
    const save = (reading, check) => (session) =>
      session.report({ score: 0.25, state: 'a', itemScores: scores(reading, check) });
    sit(moodle, 60, save(0, 0.5));
    sit(moodle, 60, (first) => {
      sit(moodle, 60, save(0, 1));
      save(1, 0.5)(first);
    });
    expect(sit(moodle, 60, () => {}).savedItemScores).toEqual(scores(1, 1));
  });

  test.each([0, 0.6, 1])('a respelled score of %s does no harm if it arrives last', (score) => {
    const moodle = moodleActivity();
    const session = startScormSession(moodle.enter(), null, () => 'attempt');
    const itemScores = new Map([['check', 0.5]]);
    session.submit({ score, state: 'a', itemScores });
    for (const deliver of moodle.sendBeacons(session.repeat).toReversed()) deliver();
    expect(moodle.standing()).toMatchObject({ status: 'completed', grade: score * 100 });
    expect(startScormSession(moodle.enter())).toMatchObject({
      attemptId: 'attempt',
      savedState: 'a',
      savedItemScores: itemScores,
    });
  });

  test('a second attempt starts empty, and can raise the grade', () => {
    const moodle = moodleActivity();
    sit(moodle, 60, ({ submit }) => submit({ score: 0.5, state: 'first' }));
    expect(moodle.standing()).toEqual({ attempt: 1, status: 'failed', grade: 50 });
    const second = sit(moodle, 60, ({ submit }) => submit({ score: 0.75, state: 'second' }), {
      newAttempt: true,
    });
    expect(second).toMatchObject({ isReadOnly: false, savedState: '', savedScore: 0 });
    expect(moodle.standing()).toEqual({ attempt: 2, status: 'passed', grade: 75 });
  });

  test.each([
    ['report', 'incomplete'],
    ['submit', 'completed'],
  ])('a %s that failed to arrive is sent again, although it has not changed', (send, status) => {
    const moodle = moodleActivity();
    const session = startScormSession(moodle.enter());
    const report = { score: 0.5, state: '1.abc' };
    moodle.isDown = true;
    session[send](report);
    moodle.isDown = false;
    expect(session[send](report)).toBe(true);
    expect(moodle.standing()).toMatchObject({ status, grade: 50 });
    expect(moodle.stored()['cmi.suspend_data']).toBe('1.abc');
  });
});
