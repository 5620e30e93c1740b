import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { readRunnableFile } from '../../scenario/files/read-file.ts';
import { challengeAddress } from '../challenges/address.ts';
import { createAssignment } from '../course.ts';
import { warnAboutCorrections } from '../homework/correction-warnings.ts';
import { markWork } from '../homework/marking.ts';
import { loadCourse } from '../load-course.ts';
import { mergeResults } from '../merge-work.ts';
import { measureProgress } from '../progress.ts';
import { OWN_CHALLENGE, OWN_STORY, storyLink } from '../testing/homework.ts';
import { asJudgedBy, findCorrection } from './corrected-verdicts.ts';

/** A read at n2 is stale, which release 1.4.0 took for a lost write. */
const NEW_LEADER = `# A new leader (ends 500 ms)
on raft
with by-hand, nodes 3, clients 2, reads index
without raft/read-after-own-commit
10 ms campaign n1
60 ms c1 put x=1 to n1
105 ms crash n1 "n1 crashes."
question "Does Durability hold?" holds no-lost-writes
- "Yes" is yes
- "No" is no
120 ms campaign n2
160 ms c2 get x to n2
`;

const assign = (link) => loadCourse(createAssignment('Week 1', [link]));
const assignChallenge = async (text) => {
  const { protocol, scenario } = await readRunnableFile(text, loadProtocol);
  return assign(challengeAddress(scenario, [], protocol.revision));
};
const withGoal = (goal) => assignChallenge(`${NEW_LEADER}goal "Win."\n${goal}\nallow 1 crash\n`);
const losing = await withGoal('win not no-lost-writes');

const mark = async (course, itemWork) => {
  const work = { [course.items[0].key]: itemWork };
  const { marks, notes } = await markWork(course, work, undefined);
  const { points } = await measureProgress(course.items, work);
  return { ...marks[0], note: notes.join(' '), points };
};

it.each([undefined, '1.5.0'])('keeps a win saved by release %s, and flags it', async (release) => {
  expect(await mark(losing, { moves: ['finish'], score: 1, release })).toMatchObject({
    status: 'recorded',
    score: 1,
    points: 1,
    note: expect.stringMatching(/^Keeps its saved score.*corrected.*: Q1\.$/),
  });
});

it.each(['1.6.0', '1.10.0'])('replays a win saved by release %s', async (release) => {
  expect(await mark(losing, { moves: ['finish'], score: 1, release })).toMatchObject({
    status: 'marked',
    score: 0,
    note: 'Saved with score 1; this release gives 0. Check it yourself: Q1.',
  });
});

it('keeps a score of release 1.7.0 that rested on the crash of a successor', async () => {
  const course = await assignChallenge(`# A crashed successor (ends 2 s)
on primary-backup
with free-play, seed 42, nodes 3, c1 prefers n1, c2 prefers n2, acknowledge "none"
1.5 s partition n1 c1 | n2 n3 c2
1.77459 s c1 put x=1 to n1
1.79621 s crash n2
goal "Win."
win not no-lost-writes
allow 1 crash
`);
  const work = { moves: ['finish'], score: 0 };
  expect(await mark(course, { ...work, release: '1.7.0' })).toMatchObject({ score: 0 });
  expect(await mark(course, { ...work, release: '1.8.0' })).toMatchObject({ score: 1 });
});

it('keeps no score for a forbidden move, or for a goal that was never corrected', async () => {
  expect((await mark(losing, { moves: ['pause n2'], score: 1 })).score).toBe(0);
  const other = await assignChallenge(OWN_CHALLENGE);
  expect((await mark(other, { moves: ['finish'], score: 1 })).score).toBe(0);
});

it('keeps a finished loss, but plays an unfinished attempt to its end', async () => {
  const course = await withGoal('win no-lost-writes\nwin n3 status is down');
  const moves = ['wait 300 ms', 'crash n3'];
  expect(await mark(course, { moves, score: 0 })).toMatchObject({ status: 'marked', score: 1 });
  expect(await mark(course, { moves: [...moves, 'finish'], score: 0 })).toMatchObject({
    status: 'recorded',
    score: 0,
  });
});

it('merges equal work of two releases in either order', () => {
  const [older, newer] = [{ score: 1 }, { score: 1, release: '1.6.0' }];
  expect(mergeResults(older, newer)).toEqual(mergeResults(newer, older));
});

it('warns only about a question that reads a corrected verdict', async () => {
  expect(warnAboutCorrections(await assign(await storyLink(NEW_LEADER)))).toEqual([
    expect.stringMatching(/“Does Durability hold\?”.*1\.8\.0/),
  ]);
  expect(warnAboutCorrections(await assign(await storyLink(OWN_STORY)))).toEqual([]);
});

it('knows that Durability was corrected after 2.0.0 only in a user’s protocol', () => {
  const [builtIn, users] = [{ builtInId: 'raft' }, {}];
  expect(findCorrection(builtIn, 'no-lost-writes', '2.0.0')).toBeUndefined();
  expect(findCorrection(users, 'no-lost-writes', '2.0.0')).toBe('2.1.0');
  expect(findCorrection(users, 'no-lost-writes', '2.1.0')).toBeUndefined();
  expect(asJudgedBy(users, '2.0.0')).toBeUndefined();
});
