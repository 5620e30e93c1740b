import { challengeIndex, labIndex, storyIndex } from 'virtual:story-index';
import { expect, it } from 'vitest';
import { loadBuiltInCourse } from './built-in-address.ts';
import { chapterIds, textIds } from './chapters/library.ts';
import { createRandom } from './exercises/generator.ts';
import { listCourse } from './listing.ts';
import { measureProgress } from './progress.ts';
import { countPassedUnits, findNextStep, measureUnits } from './unit-progress.ts';

const course = await listCourse(loadBuiltInCourse(), {
  stories: storyIndex,
  challenges: challengeIndex,
  labs: labIndex,
});

const unitsAfter = async (keys) => {
  const work = Object.fromEntries(keys.map((key) => [key, { score: 1, edition: 2 }]));
  return measureUnits(course, await measureProgress(course.items, work), (key) => key in work);
};

/** Finishes whatever Continue offers until it offers nothing, and returns those keys. */
const followContinue = async (done) => {
  const key = findNextStep(
    await unitsAfter(done),
    done.toReversed().map((key) => ({ key })),
  )?.step.item.key;
  return key === undefined ? [] : [key, ...(await followContinue([...done, key]))];
};

it('leads a new student through every unit’s chapter, and everything but the labs', async () => {
  const path = await followContinue([]);
  expect(path.filter((key) => key.startsWith('chapter/'))).toEqual(
    textIds.slice(0, -1).map((id) => `chapter/${id}`),
  );
  expect(path.filter((key) => !key.startsWith('chapter/'))).toEqual(
    course.items.filter(({ kind }) => kind !== 'lab').map(({ key }) => key),
  );
  expect(countPassedUnits(await unitsAfter(path))).toEqual({ passed: 14, count: 14 });
});

it('offers the chapter after the last unit passed, and then of the first one skipped', async () => {
  for (let seed = 0; seed < 40; seed++) {
    const done = createRandom('work', seed)
      .shuffle(course.items.map(({ key }) => key))
      .slice(0, 3 * seed);
    const isPassed = (id) => done.includes(`exercise/check/${id}`);
    const chapter =
      chapterIds[chapterIds.findLastIndex(isPassed) + 1] ?? chapterIds.find((id) => !isPassed(id));
    expect(findNextStep(await unitsAfter(done)).step.item.key).toBe(`chapter/${chapter}`);
  }
});

it('counts a stored lesson as a part of its chapter', async () => {
  expect(findNextStep(await unitsAfter(['lesson/failure-models'])).step).toMatchObject({
    item: { key: 'chapter/system-models' },
    status: 'started',
  });
});

it('returns to whatever was left unfinished, and otherwise stays in its unit until that is passed', async () => {
  const keys = [...course.items.map(({ key }) => key), ...chapterIds.map((id) => `chapter/${id}`)];
  for (let seed = 0; seed < 60; seed++) {
    const random = createRandom('visits', seed);
    const done = random.shuffle(keys).slice(0, 2 * seed);
    const visits = random
      .shuffle(keys)
      .slice(0, 5)
      .map((key) => ({ key }));
    const units = await unitsAfter(done);
    const unitOf = (key) =>
      units.find(({ chapter, items }) =>
        [...chapter, ...items].some(({ item }) => item.key === key),
      );
    const [{ key: last }] = visits;
    const { key } = findNextStep(units, visits).step.item;
    expect(done, `seed ${seed}`).not.toContain(key);
    if (!done.includes(last)) expect(key, `seed ${seed}`).toBe(last);
    if (!unitOf(last).isDone) expect(unitOf(key), `seed ${seed}`).toBe(unitOf(last));
  }
});

it('resumes a ticked chapter at its section, unless it is reread after the quiz', async () => {
  const visits = [
    { key: 'chapter/time', section: 'Vector clocks' },
    { key: 'labs/none' },
    { key: 'raft/figure-8' },
  ];
  expect(findNextStep(await unitsAfter(['chapter/time']), visits).section).toBe('Vector clocks');
  const passed = await unitsAfter(['chapter/time', 'exercise/check/time']);
  expect(findNextStep(passed, visits).step.item.key).toBe('raft/figure-8');
});
