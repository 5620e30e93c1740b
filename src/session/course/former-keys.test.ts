// @vitest-environment happy-dom
import { afterEach, expect, it } from 'vitest';
import { createAssignment } from '../../course/course.ts';
import { parseStudentFile } from '../../course/homework/submission.ts';
import { loadCourse } from '../../course/load-course.ts';
import { decodeScores, decodeState } from '../../course/platforms/saved-state.ts';
import { packText } from '../../scenario/links/pack-text.ts';
import { textChecksum } from '../../scenario/links/payload.ts';
import { loadStoredResult } from './results.ts';
import { writeWorkRow } from './storage.ts';

const STORED_KEYS = ['lab/broadcast?credit=skills', 'lab/broadcast?credit=skills&grader=2'];
const best = { code: 'best', score: 0.5 };
const draft = { code: 'draft', score: 0 };

afterEach(() => localStorage.clear());

const cases = ['', '&grader=1', '&grader=2'].flatMap((query) =>
  STORED_KEYS.map((stored) => [query, stored]),
);

it.each(cases)('a link that ends in %j opens the work stored as %s', async (query, stored) => {
  const link = `#/labs/broadcast?credit=skills${query}`;
  const { items } = await loadCourse(createAssignment('Week 1', [link]));
  const [{ key }] = items;
  const rows = STORED_KEYS.map((each) => [each, each === stored ? best : draft]);

  const file = { format: 'quorate-submission', name: '', title: '', checksum: '', savedAt: '' };
  const text = JSON.stringify({ ...file, work: Object.fromEntries(rows) });
  expect(parseStudentFile(text).work).toEqual({ [key]: best });

  const id = textChecksum(stored);
  expect(decodeState(items, `1.${packText(JSON.stringify({ [id]: best }))}`)).toEqual({
    [key]: best,
  });
  expect(decodeScores(items, new Map([[id, 0.5]]))).toEqual({ [key]: { score: 0.5 } });

  localStorage.setItem('quorate.results', JSON.stringify(rows));
  expect(loadStoredResult(key)).toEqual(best);
  writeWorkRow('results', key, null);
  expect(loadStoredResult(key)).toBeNull();
});
