// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { loadQuizAttempt } from '../../../session/course/quiz-attempts.ts';
import { writeWorkRow } from '../../../session/course/storage.ts';
import { mount } from '../../testing/mount.tsx';
import { useQuizAttempt } from './use-quiz-attempt.ts';

const KEY = 'exercise/check/raft';
const Seed = () => <output>{useQuizAttempt(`#/${KEY}`)[0].seed}</output>;

const visit = (): number => {
  const page = mount(<Seed />);
  const seed = Number(page.getByRole('status').textContent);
  page.unmount();
  return seed;
};

it('keeps a paper and its version before the first answer, until one with answers arrives', () => {
  const seed = visit();
  expect(visit()).toBe(seed);
  expect(loadQuizAttempt(KEY)).toMatchObject({ seed, version: 3 });
  writeWorkRow('results', KEY, { paper: { seed: 7, responses: { q: ['1'] }, savedAtMillis: 1 } });
  expect(visit()).toBe(7);
});
