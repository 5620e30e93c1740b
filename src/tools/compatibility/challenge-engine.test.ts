import { expect, it } from 'vitest';
import {
  challengeAddress,
  movesQuery,
  readChallengeAddress,
} from '../../course/challenges/address.ts';
import { judgeChallenge } from '../../course/challenges/judge.ts';
import { loadItem } from '../../course/load-course.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { readRunnableFile } from '../../scenario/files/read-file.ts';
import { packText } from '../../scenario/links/pack-text.ts';

/** Only revision 1 of the engine lets a pause bring the reply before the run ends. */
const { protocol, scenario } = await readRunnableFile(
  `# A write beats the network (ends 1.55 s)
on abd
with nodes 3, latency 100 ms, timeout 2 s, clients 1
goal "Finish a write." from 1 s
win c1 result is ok
allow 1 pause, 1 resume, 1 c1 put x=1 to n1
`,
  loadProtocol,
);
const moves = ['pause n1', 'c1 put x=1 to n1', 'wait 10 ms', 'resume n1'];
const newLink = challengeAddress(scenario);
const storedLink = `#/challenge/s/2/${packText(JSON.stringify(scenario))}`;

const play = async (link) => {
  const read = await readChallengeAddress(link);
  return judgeChallenge(protocol, read.scenario, moves).status;
};

it('plays a new attempt under the current engine, and replays a stored link’s moves as recorded', async () => {
  expect(await play(newLink)).toBe('lost');
  expect(await play(newLink + movesQuery(moves))).toBe('lost');
  expect(await play(storedLink)).toBe('lost');
  expect(await play(storedLink + movesQuery(moves))).toBe('won');
  expect(await play(challengeAddress({ ...scenario, engineRevision: 1 }))).toBe('won');
});

it.each([
  ['new', {}, 'marked', 0],
  ['new', { score: 0 }, 'marked', 0],
  ['new', { score: 1, release: '1.8.0' }, 'marked', 0],
  ['new', { score: 1 }, 'recorded', 1],
  ['stored', { score: 0, release: '2.0.0' }, 'marked', 0],
  ['stored', { score: 1, release: '1.8.0' }, 'recorded', 1],
])('under a %s link, moves saved with %j are %s with %d', async (age, saved, status, score) => {
  const item = await loadItem({ link: age === 'new' ? newLink : storedLink, title: '' });
  expect(await item.mark({ moves, ...saved })).toMatchObject([{ status, score }]);
});
