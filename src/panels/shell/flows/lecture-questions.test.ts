// @vitest-environment happy-dom
import { afterEach, expect, it } from 'vitest';
import { courseAddress } from '../../../course/address.ts';
import { parseCourse } from '../../../course/course-text.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { NO_COURSE, useCourseContext } from '../../../session/course/context.ts';
import { readTable } from '../../../session/course/storage.ts';
import { pageThrough, presentLecture } from '../../testing/remote.tsx';

afterEach(() => useCourseContext.setState(NO_COURSE));

/** Gives a lecture of one item forwards and then backwards, and returns the item's screens. */
const give = async (link) => {
  await presentLecture(
    courseAddress(parseCourse(`# Course: Week 7\n- ${link} | Spoiler\n\n## The end\nThank you.`)),
  );
  const screens = await pageThrough('PageDown');
  expect((await pageThrough('PageUp')).toReversed()).toEqual(screens);
  expect([...readTable('answers'), ...readTable('predictions')]).toEqual([]);
  expect(screens.join()).not.toMatch(/\bYour /);
  for (const screen of screens.filter((each) => each.includes('Question:')))
    expect(screen).not.toMatch(/Spoiler|Sides:/);
  return screens.filter((each) => each.includes('Caption:'));
};

it.each([
  [
    'primary-backup',
    'wait-for-none-a-majority-or-all',
    'Yes: every majority',
    /2 of the backups, took \d+ ms and survived/,
  ],
  [
    'raft',
    'fail-over-around-the-world',
    'Longer',
    /The last took \d+ ms: it crossed to another region/,
  ],
  ['raft', 'lose-one-of-two-regions', 'No:', /no write can commit.* took \d+ ms/],
  [
    'raft',
    'lose-one-of-three-regions',
    'A round trip to one',
    /survives.* \d+ ms.* followers in California and Virginia\./,
  ],
  ['zab', 'read-in-tokyo', 'The old value', /took \d ms and was stale/],
])('asks, marks and runs %s’s question %s', async (protocol, id, option, result) => {
  const screens = await give(`${protocol}/free-play?try=${id}`);
  expect(screens[0]).toContain('Options:');
  expect(screens[1]).toContain(`Answer: ${option}`);
  expect(screens.at(-1)).toMatch(result);
});

it('marks the answer to a question on which an excerpt ends, and to none before its start', async () => {
  const { scenario } = (await loadProtocol('abd')).scenarios.find(({ id }) => id === 'first-visit');
  const [first, second] = scenario.captions.filter(({ ask }) => ask);
  const start = scenario.captions.find(({ atMicros }) => atMicros > first.atMicros);
  const screens = await give(
    `abd/first-visit?t=${start.atMicros / 1e6}&tab=figure&end=${second.atMicros / 1e6}`,
  );
  expect(screens.at(-2)).toContain(second.ask.question);
  expect(screens.filter((each) => each.includes('Answer:'))).toEqual([screens.at(-1)]);
});
