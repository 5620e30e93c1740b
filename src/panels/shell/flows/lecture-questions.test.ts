// @vitest-environment happy-dom
import { afterEach, expect, it } from 'vitest';
import { courseAddress } from '../../../course/address.ts';
import { parseCourse } from '../../../course/course-text.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { NO_COURSE, useCourseContext } from '../../../session/course/context.ts';
import { readWorkTable } from '../../../session/course/storage.ts';
import { pageSession } from '../../../session/store.ts';
import { expectEventually, findEnabledByRole, queryAllByRole } from '../../testing/open-page.tsx';
import { presentLecture, pressUntilLectureEnds } from '../../testing/remote.tsx';

afterEach(() => useCourseContext.setState(NO_COURSE));

// Next lets an action's messages travel a little way and Back does not, so their counts may differ.
const withoutCounts = (screens) => screens.map((each) => each.replace(/ \| Count: [^|]*[^| ]/, ''));

/** Gives a lecture of one item forwards and then backwards, and returns the item's screens. */
const give = async (link) => {
  await presentLecture(
    courseAddress(parseCourse(`# Course: Week 7\n- ${link} | Spoiler\n\n## The end\nThank you.`)),
  );
  const screens = await pressUntilLectureEnds('PageDown');
  expect(withoutCounts(await pressUntilLectureEnds('PageUp')).toReversed()).toEqual(
    withoutCounts(screens),
  );
  expect([...readWorkTable('answers'), ...readWorkTable('predictions')]).toEqual([]);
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
])(
  'asks and runs %s’s question %s, and marks it at the result',
  async (protocol, id, option, result) => {
    const screens = await give(`${protocol}/free-play?try=${id}`);
    expect(screens[0]).toContain('Options:');
    expect(screens.filter((each) => each.includes('Answer:'))).toEqual([screens.at(-1)]);
    expect(screens.at(-1)).toContain(`Answer: ${option}`);
    expect(screens.at(-1)).toMatch(result);
  },
);

it('plays on to the answer if an excerpt ends on a question, and marks none before its start', async () => {
  const { scenario } = (await loadProtocol('abd')).scenarios.find(({ id }) => id === 'first-visit');
  const [first, second] = scenario.captions.filter(({ ask }) => ask);
  const start = scenario.captions.find(({ atMicros }) => atMicros > first.atMicros);
  const screens = await give(
    `abd/first-visit?t=${start.atMicros / 1e6}&tab=figure&end=${second.atMicros / 1e6}`,
  );
  expect(screens.at(-2)).toContain(second.ask.question);
  expect(screens.at(-1)).toContain(scenario.captions[scenario.captions.indexOf(second) + 1].text);
  expect(screens.filter((each) => each.includes('Answer:'))).toEqual([screens.at(-1)]);
});

it('says at each write’s ending how long its client waited, and for whom', async () => {
  const screens = await give('raft/free-play?try=fail-over-around-the-world&tab=wait:latest');
  expect(screens[1]).toMatch(
    /c1 waited \d+ ms to write x=tea\. n3 waited for n\d and n\d, to make a quorum of 3 of 5\./,
  );
  expect(screens.join()).not.toContain('have applied it');
  expect(screens.at(-1)).toMatch(/The last took \d+ ms/);
});

it('reveals neighbouring cases with one reason together', async () => {
  await presentLecture(
    courseAddress(parseCourse('# Course: Week 7\n- raft/free-play?tab=what-if&answers=hidden')),
  );
  const screens = await pressUntilLectureEnds('PageDown');
  expect((await pressUntilLectureEnds('PageUp')).toReversed()).toEqual(screens);
  expect(screens.filter((each) => each.includes('Leader Completeness'))).toEqual([
    expect.stringContaining('like the 3 cases before it'),
  ]);
});

it('hides free play’s aids until the lecturer acts', async () => {
  await presentLecture(
    courseAddress(parseCourse('# Course: Week 7\n- raft/free-play?try=crash-the-leader')),
  );
  await pressUntilLectureEnds('PageDown');
  const listAids = () => [
    ...queryAllByRole('button', /^(Summary|Step through|Result|Compare with…)$/),
    ...queryAllByRole('tab', 'Try this'),
    ...queryAllByRole('region', 'What happened'),
  ];
  expect(listAids()).toEqual([]);
  pageSession.intervene({ kind: 'kill', node: 'n1' });
  await findEnabledByRole('button', 'Summary');
  await expectEventually(() => listAids().length).toBeGreaterThanOrEqual(5);
});

it('ends a pair that shows a request’s waits on a caption about them', async () => {
  const screens = await give('pair/who-was-told?tab=wait:c1-1');
  expect(screens.at(-1)).toMatch(/c1’s write x=tea/);
  expect(screens.at(-1)).not.toContain('Table:');
});
