import { beforeEach, describe, expect, test, vi } from 'vitest';
import { parseCourse } from '../../course/course-text.ts';
import { formatStudentFile, parseStudentFile } from '../../course/homework/submission.ts';
import { loadCourse } from '../../course/load-course.ts';
import { OWN_STORY, storyLink } from '../../course/testing/homework.ts';
import { bestQuizScore, recordQuizAttempt } from '../course/check-results.ts';
import { createDraftSaver, listDrafts, readDrafts } from '../course/drafts.ts';
import {
  copyQuizAttemptToResult,
  loadQuizAttempt,
  saveQuizAttempt,
} from '../course/quiz-attempts.ts';
import { loadStoredResult, recordChallenge, recordExercise } from '../course/results.ts';
import { useWorkStorage, writeWorkRow } from '../course/storage.ts';
import { mergeStudentWork, readStudentWork } from '../course/stored-work.ts';
import { withCourseDraft } from '../labs/course-work.ts';
import { loadLabDraft, saveLabDraft } from '../labs/drafts.ts';
import { loadAnswers, saveAnswers } from '../story/answers.ts';
import released from '../testing/released-storage.json' with { type: 'json' };
import { useUnsavedTexts } from './device.ts';
import { loadDraft, saveDraft } from './drafts.ts';

const switchDevice = () => {
  const stored = new Map();
  vi.stubGlobal('localStorage', {
    getItem: (key) => stored.get(key) ?? null,
    setItem: (key, text) => stored.set(key, text),
  });
};
const fillStorage = () =>
  vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new DOMException('Full', 'QuotaExceededError');
  });

/** Empties the page's memory, as a reload or a new tab does. Returns a function that goes back to the first tab. */
const openTab = () => {
  const stores = [useWorkStorage, useUnsavedTexts].map((store) => [store, store.getState()]);
  for (const [store] of stores) store.setState(store.getInitialState());
  return () => {
    for (const [store, state] of stores) store.setState(state);
  };
};

const sitting = { seed: 7, responses: { q: ['4', ''] }, isMarked: false };

beforeEach(() => {
  switchDevice();
  openTab();
});

const course = await loadCourse(
  parseCourse(`# Assignment: Week 1\n- ${await storyLink(OWN_STORY)}`),
);
const [{ story }] = course.items;
const QUESTION = story.asks[0].question;
const storyOf = (id) => ({ ...story, scenario: { ...story.scenario, title: id } });
const inRow = (keyOf) => (id) => ({ key: keyOf(id) });
const answersTo = (id, table) => loadAnswers([], storyOf(id).scenario, table)[QUESTION];

/** Each kind of work. One with an `item` travels in a progress file, and the others stay on their device. */
const KINDS = {
  'a prediction': {
    save: (id) => {
      for (const table of ['answers', 'predictions'])
        saveAnswers([], storyOf(id).scenario, { [QUESTION]: 1 }, table);
    },
    isKept: (id) => answersTo(id, 'answers') === 1 && answersTo(id, 'predictions') === 1,
    item: (id) => ({ key: `story/${id}`, story: storyOf(id) }),
  },
  'a check': {
    save: (id) => recordQuizAttempt(id, { mistakes: [], score: 1 }),
    isKept: (id) => bestQuizScore(id) === 1,
    item: inRow((id) => `exercise/check/${id}`),
  },
  'a half-answered paper': {
    save: (id) => {
      saveQuizAttempt(`exercise/check/open-${id}`, sitting);
      copyQuizAttemptToResult(`exercise/check/open-${id}`);
    },
    isKept: (id) => loadQuizAttempt(`exercise/check/open-${id}`)?.responses.q[0] === '4',
    item: inRow((id) => `exercise/check/open-${id}`),
  },
  'a checked exercise': {
    save: (id) => recordExercise(id, 1, ['4'], 1),
    isKept: (id) => loadStoredResult(`exercise/${id}?seed=1`)?.score === 1,
    item: inRow((id) => `exercise/${id}?seed=1`),
  },
  'an unchecked exercise': {
    save: (id) => writeWorkRow('unfinished', `exercise/${id}?seed=2`, { responses: ['4'] }),
    isKept: (id) => loadStoredResult(`exercise/${id}?seed=2`, 'unfinished')?.responses[0] === '4',
  },
  'a challenge': {
    save: (id) => recordChallenge(id, ['crash n1'], true),
    isKept: (id) => loadStoredResult(`challenge/${id}`)?.moves[0] === 'crash n1',
    item: inRow((id) => `challenge/${id}`),
  },
  'a reading': {
    save: (id) => writeWorkRow('results', `lesson/${id}`, {}),
    isKept: (id) => loadStoredResult(`lesson/${id}`) !== null,
    item: inRow((id) => `lesson/${id}`),
  },
  'the code of a lab in a course': {
    save: (id) => writeWorkRow('results', `lab/item-${id}`, { code: id, score: 1 }),
    isKept: (id) => {
      const { link } = withCourseDraft({ lab: { id: `item-${id}` }, link: {} });
      return loadLabDraft(link.draftKey)?.passedSource === id;
    },
    item: inRow((id) => `lab/item-${id}`),
  },
  'a lab’s draft': {
    save: (id) => saveLabDraft(id, { source: id, passedSource: null }),
    isKept: (id) => loadLabDraft(id)?.source === id,
  },
  'an authored course': {
    save: (id) => createDraftSaver()({ title: id, text: id }),
    isKept: (id) => listDrafts().some(({ text }) => text === id),
  },
  'an authored story': {
    save: (id) => createDraftSaver('quorate.stories')({ title: id, text: id }),
    isKept: (id) => readDrafts('quorate.stories').some(({ text }) => text === id),
  },
  'a form or typed text': {
    save: (id) => saveDraft(id, { text: id }),
    isKept: (id) => loadDraft(id)?.text === id,
  },
};

const itemsOf = (ids) => Object.values(KINDS).flatMap(({ item }) => (item ? ids.map(item) : []));

const exportProgress = (ids) =>
  formatStudentFile({
    format: 'quorate-progress',
    link: '',
    title: '',
    checksum: '',
    savedAt: '',
    work: readStudentWork(itemsOf(ids)),
  });

describe.each(Object.entries(KINDS))('%s', (_, { isKept, item, save }) => {
  test('survives a reload, and fifty more of its kind', () => {
    for (let id = 0; id <= 50; id++) save(`${id}`);
    openTab();
    expect(['0', 'other'].map(isKept)).toEqual([true, false]);
  });

  test('survives a second tab that was opened earlier', () => {
    expect(isKept('a')).toBe(false);
    const goBack = openTab();
    save('a');
    goBack();
    save('b');
    openTab();
    expect(['a', 'b'].map(isKept)).toEqual([true, true]);
  });

  test('survives the import of progress from another device', () => {
    for (const kind of Object.values(KINDS)) kind.save('a');
    const file = exportProgress(['a', 'b']);
    switchDevice();
    save('b');
    mergeStudentWork(itemsOf(['a', 'b']), parseStudentFile(file).work);
    openTab();
    expect(['a', 'b'].map(isKept)).toEqual([item !== undefined, true]);
  });

  test('survives full storage, and then keeps what a second tab has stored', () => {
    const full = fillStorage();
    save('a');
    expect(useUnsavedTexts.getState().unsaved).not.toEqual({});
    expect(Object.keys(parseStudentFile(exportProgress(['a'])).work)).toHaveLength(item ? 1 : 0);
    full.mockRestore();
    const goBack = openTab();
    save('b');
    goBack();
    save('c');
    expect(['a', 'b', 'c'].map(isKept)).toEqual([true, true, true]);
    openTab();
    expect(['a', 'b', 'c'].map(isKept)).toEqual([true, true, true]);
  });

  // 42f1dbcb wrote every kind that it stored. Add later kinds to the file, and never regenerate it.
  test('survives an upgrade, and new work after it', () => {
    for (const [key, text] of Object.entries(released)) localStorage.setItem(key, text);
    expect(isKept('old')).toBe(true);
    for (const kind of Object.values(KINDS)) kind.save('new');
    openTab();
    expect(['old', 'new'].map(isKept)).toEqual([true, true]);
  });
});

test('a half-answered paper goes on at another device, until it is marked', () => {
  const items = [{ key: 'exercise/check/time' }];
  saveQuizAttempt('exercise/check/time', sitting);
  copyQuizAttemptToResult('exercise/check/time');
  const work = readStudentWork(items);
  switchDevice();
  mergeStudentWork(items, work);
  expect([loadQuizAttempt('exercise/check/time'), bestQuizScore('time')]).toMatchObject([
    sitting,
    null,
  ]);
  recordQuizAttempt('time', { mistakes: [], score: 0.5 });
  expect(loadStoredResult('exercise/check/time')).toEqual({
    edition: 2,
    responses: [],
    score: 0.5,
  });
  saveQuizAttempt('exercise/check/time', { ...sitting, isMarked: true });
  mergeStudentWork(items, work);
  vi.stubGlobal('performance', { timeOrigin: Number.POSITIVE_INFINITY });
  expect(loadQuizAttempt('exercise/check/time')).toBeNull();
  vi.unstubAllGlobals();
});

test('a refused text never overwrites what another tab has stored since', () => {
  const full = fillStorage();
  saveDraft('a', { text: 'first' });
  full.mockRestore();
  const goBack = openTab();
  saveDraft('a', { text: 'second' });
  goBack();
  saveDraft('b', { text: 'other' });
  expect(loadDraft('a')).toEqual({ text: 'first' });
  openTab();
  expect(loadDraft('a')).toEqual({ text: 'second' });
});
