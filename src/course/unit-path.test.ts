import { challengeIndex, labIndex, storyIndex } from 'virtual:story-index';
import { expect, it } from 'vitest';
import { loadBuiltInCourse } from './built-in-address.ts';
import { chapterIds, partsOfChapter } from './chapters/library.ts';
import { VERSION_2, VERSION_3 } from './checks/blueprints.ts';
import { ROLE_PLAY_ITEMS } from './items/role-play.ts';
import { listCourse } from './listing.ts';
import { measureProgress } from './progress.ts';
import { arrangeUnit, contentsOf, membersOf } from './unit-path.ts';
import { findNextStep, measureUnits } from './unit-progress.ts';

const course = await listCourse(loadBuiltInCourse(), {
  stories: storyIndex,
  challenges: challengeIndex,
  labs: labIndex,
});
const paths = chapterIds.map((chapter, index) => ({ chapter, ...arrangeUnit(course, index) }));
const keysOf = (entries) => entries.map(({ item }) => item.key);

/** Returns the key of the step that Continue offers after some work, given in the order in which it was done. */
const continueAfter = async (done, unfinished = []) => {
  const work = Object.fromEntries(done.map((key) => [key, { score: 1, edition: 2 }]));
  const progress = await measureProgress(course.items, work);
  const units = measureUnits(course, progress, (key) => key in work, true);
  const visits = [...unfinished, ...done.toReversed()].map((key) => ({ key }));
  return findNextStep(units, visits)?.step.item.key;
};

it.each(paths)('leads from the chapter to the quiz in five or six steps: $chapter', (path) => {
  expect(path.steps.map(({ kind }) => kind).join(' ')).toMatch(
    /^chapter story (role-play )?exercise challenge check$/,
  );
  expect(keysOf(path.steps[0].members)).toEqual(
    partsOfChapter(path.chapter).map((id) => `chapter/${id}`),
  );
  expect(path.steps[1].members[0].item.questionCount).toBeGreaterThan(0);
});

it.each(paths)('practises every kind of exercise that the quiz asks: $chapter', (path) => {
  const practised = keysOf(membersOf(path));
  for (const { assessments } of [VERSION_2, VERSION_3])
    for (const kind of Object.values(assessments[path.chapter]).flat())
      expect(practised).toContain(`exercise/${kind}?seed=1`);
});

it('places every item but the final quiz once, with its own index', () => {
  const placed = paths.flatMap(contentsOf).filter(({ index }) => index !== null);
  expect(placed.toSorted((a, b) => a.index - b.index).map(({ item }) => item)).toEqual(
    course.items.slice(0, -1),
  );
  expect(arrangeUnit(course, chapterIds.length)).toBeUndefined();
});

it('places every role play once, and folds one only if its unit has another', () => {
  const rolePlays = (entries) => keysOf(entries.filter(({ item }) => item.kind === 'role-play'));
  expect(rolePlays(paths.flatMap(contentsOf)).sort()).toEqual(
    [...ROLE_PLAY_ITEMS.values()].map(({ key }) => key).sort(),
  );
  for (const path of paths.filter(({ more }) => rolePlays(more).length > 0))
    expect(rolePlays(membersOf(path))).toHaveLength(1);
});

it('continues along the paths, past the labs and further practice', async () => {
  const done = [];
  for (let key = await continueAfter(done); key !== undefined; key = await continueAfter(done))
    done.push(key);
  expect(done).toEqual([...keysOf(paths.flatMap(membersOf)), 'exercise/check/final']);
});

it('resumes further practice that is unfinished, and then returns to the path', async () => {
  expect(await continueAfter(['chapter/raft'], ['raft/figure-8'])).toBe('raft/figure-8');
  expect(await continueAfter(['chapter/raft', 'raft/figure-8'])).toBe('raft/first-visit');
});
