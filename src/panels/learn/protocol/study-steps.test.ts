import { catalogue } from 'virtual:catalogue';
import { expect, it } from 'vitest';
import { builtInChallenges } from '../../../course/challenges/entries.ts';
import { exerciseKinds } from '../../../course/exercises/library.ts';
import { LABS } from '../../../labs/catalogue.ts';
import { listedStories } from '../../../protocols/superseded-stories.ts';
import { recordQuizAttempt } from '../../../session/course/check-results.ts';
import { finishChapter, recordExercise } from '../../../session/course/results.ts';
import { loadChapter } from '../chapter/load-chapter.ts';
import { groupStories } from './story-groups.ts';
import { listStudySteps } from './study-steps.ts';

const stepsOf = (id) =>
  listStudySteps(
    catalogue.find((each) => each.id === id),
    false,
  );
const linksOf = (id) => stepsOf(id).flatMap(({ links }) => links);
const hrefsOf = (id) => linksOf(id).map(({ href }) => href);

it.each(catalogue)(
  'leads from $id to each story once, and to a section that exists',
  async (protocol) => {
    const hrefs = [
      ...hrefsOf(protocol.id),
      ...groupStories(protocol).flatMap(({ cards }) => cards.map(({ href }) => href)),
    ];
    expect(hrefs).toEqual([...new Set(hrefs)]);
    for (const { id } of listedStories(protocol.id, protocol.scenarios))
      expect(hrefs).toContain(`#/${protocol.id}/${id}`);
    expect(hrefs).not.toContain('#/failure-detectors/eventually-perfect');
    const [address, anchor] = hrefs
      .find((href) => href.startsWith('#/chapter/'))
      .split('?section=');
    const { parts } = await loadChapter(address);
    if (anchor) expect(parts.map((part) => part.anchor)).toContain(anchor);
  },
);

it('lists every exercise, challenge and lab on the pages of its protocols', () => {
  for (const { id, protocols } of exerciseKinds)
    for (const protocol of protocols)
      expect(hrefsOf(protocol)).toContain(`#/exercise/${id}?seed=1`);
  for (const { id, protocols } of LABS)
    for (const protocol of protocols) expect(hrefsOf(protocol)).toContain(`#/labs/${id}`);
  for (const { id, protocol } of builtInChallenges)
    expect(hrefsOf(protocol)).toContain(`#/challenge/${id}`);
});

it('leaves out empty steps and the practice on a unit’s other protocols', () => {
  expect(stepsOf('plumtree').map(({ id }) => id)).toEqual(['watch', 'break', 'read']);
  expect(linksOf('plumtree').at(-1)).toMatchObject({
    href: '#/chapter/broadcast',
    note: 'Background',
  });
  expect(hrefsOf('dynamo').join()).not.toMatch(/chord|abd/);
});

it('ticks what the student has done', () => {
  finishChapter('chapter/paxos');
  recordExercise('paxos-value', 9, [], 1);
  recordExercise('chosen-value', 1, [], 0.5);
  recordQuizAttempt('paxos', { score: 0.8, mistakes: [] });
  expect(linksOf('paxos').flatMap(({ isDone, note }) => (isDone ? note : []))).toEqual([
    'Chapter 11',
    'Exercise',
    'Unit 11',
  ]);
});
