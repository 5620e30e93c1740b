import { describe, expect, it } from 'vitest';
import { builtInChallenges } from '../entries.ts';
import { Game } from '../game.ts';
import { storedSolution } from '../judge.ts';
import { loadChallenge } from '../library.ts';
import { readChallenge } from '../testing/read-challenge.ts';
import { explainMiss } from './explain-miss.ts';
import { listKeyEvents } from './key-events.ts';

const play = ({ protocol, scenario }, moves) => {
  const game = new Game(protocol, scenario);
  for (const move of [...moves, 'finish']) game.play(move);
  const reasons = game.challenge.conditions
    .filter((_, index) => !game.conditions[index].isMet)
    .map((condition) => explainMiss(game, condition));
  return { game, reasons, events: listKeyEvents(game).map(({ text }) => text) };
};

const miss = async (source, moves) => {
  const challenge = await (source.includes('\n') ? readChallenge(source) : loadChallenge(source));
  const { events, game, reasons } = play(challenge, moves === '' ? [] : moves.split('; '));
  expect(game.status).toBe('lost');
  return { reasons: reasons.join(' '), events: events.join(' ') };
};

const own = (setup, win, allow) =>
  `# Own (ends 4 s)\n${setup}\ngoal "Win." from 100 ms\nwin ${win}\nallow ${allow}`;
const SLOPPY = 'on dynamo\nwith by-hand, nodes 5';
const REQUESTS = 'partition, c1 put x=1, c1 get x, c2 get x';
const RAFT = 'on raft\nwith by-hand, nodes 3\n0 ms campaign n1';

describe('a missed condition', () => {
  it.each([
    [
      'sloppy-quorum',
      'partition n1 n5; c1 put x=1 to n1; wait 75 ms; c2 get x to n2',
      /It began 26 ms before c1’s write x=1 was acknowledged, so it was allowed to miss that write/,
    ],
    [
      'sloppy-quorum',
      'c2 get x to n2; wait 100 ms; c1 put x=1 to n1',
      /c1’s write x=1 began only \d+ ms after the read had finished/,
    ],
    ['sloppy-quorum', 'c1 put x=1 to n1', /^c2 sent no request\. .* No read succeeded\.$/],
    [
      'stale-read',
      'partition n1; c1 put x=2 to n2; wait 2 s; c2 get x to n2',
      /returned 2 from n2\. That was the latest acknowledged write/,
    ],
    [
      'dirty-chain-read',
      'c1 put x=2 to n1; step; c2 get x to n3; wait 50 ms; c2 get x to n1',
      /returned 1 from n3\. It began .* allowed to miss .* returned 2 from n1\. That is the newest/,
    ],
    [
      'new-then-old',
      'c2 get x to n2; deliver n2>n1#1; c3 get x to n3; deliver n3>n2#1; deliver n2>n3#2; deliver n1>n2#2',
      /before c2’s read returned the new value, so it does not count as a later read/,
    ],
    ['lost-write', '', /^c2 asks to read x at 3\.000 s, and gets 1 from n1 at 3\.040 s\.$/],
    ['blocked-commit', 'crash n2', /^n2 was down at the end, so it had no role\./],
    ['blocked-commit', '', /n2’s role ended as Idle\. .* when it received “COMMIT” from n1/],
    ['duelling-proposers', '', /It happened at [\d.]+ s\. .* accepted/],
    ['two-leaders', 'campaign n1', /^At most one leader .* 1 election, one leader in each\.$/],
    ['three-generals', '', /did not put this to the test\. No loyal decisions to check\.$/],
  ])('of %s after "%s" is explained from the run', async (id, moves, reason) => {
    expect((await miss(id, moves)).reasons).toMatch(reason);
  });

  it.each([
    [
      own(SLOPPY, 'not read-your-writes', REQUESTS),
      'partition n4 n5; c1 put x=1 to n1; wait 1 s; c1 get x to n1; c2 get x to n4',
      /It missed c1’s write x=1, which had been acknowledged\. Read your writes covers only/,
    ],
    [
      own(SLOPPY, 'linearizable, c2 result is 7', REQUESTS),
      'partition n4 n5; c1 put x=1 to n1; wait 1 s; c2 get x to n4',
      /^It was violated at [\d.]+ s\. c2 found x empty/,
    ],
    [
      own(SLOPPY, 'finally c2 result is nothing', REQUESTS),
      'c2 get x to n1; wait 1 s; c1 put x=1 to n1; wait 1 s; c2 get x to n1',
      /only a client’s latest request counts/,
    ],
    [
      own(RAFT, 'n2 role is candidate', 'campaign n2, crash'),
      'crash n3; wait 10 ms',
      /^n2’s role stayed Follower\.$/,
    ],
    [
      own(RAFT, 'finally n2 role is candidate', 'campaign n2'),
      'campaign n2',
      /ended as Leader\. .* It was candidate from [\d.]+ s until [\d.]+ s, but only the end of the run counts/,
    ],
    [
      own(RAFT, 'finally n2 status is down', 'crash, restart'),
      'crash n2; wait 1 s; restart n2',
      /^n2’s status ended as up\. .* It was down from 0\.100 s until 1\.100 s/,
    ],
    [
      own('on paxos\nwith even, nodes 3', 'value-chosen', 'crash, c1 propose x to n1'),
      'crash n2; crash n3; c1 propose x to n1',
      /This had not happened when the run ended at 4\.000 s\. \w/,
    ],
    [own(SLOPPY, 'not convergence', REQUESTS), 'c1 put x=1 to n1', /^This held in your run: \w/],
  ])('of a lecturer’s challenge is explained from the run (%#)', async (text, moves, reason) => {
    expect((await miss(text, moves)).reasons).toMatch(reason);
  });
});

it.each([
  ['lost-write', 'wait 100 ms; crash n1', /n1 crashes, \d+ ms after it sent .*x=1” to n2 and n3\./],
  [
    'split-decision',
    'step; step; partition n3',
    /6 ms after “VOTE-REQ c=1” from n1 to n3 arrived\. The first message lost is “YES” from n3 to n1\./,
  ],
  ['presumed-commit', 'step; drop prepare from n1 to n3', /“PREPARE c=1” from n1 to n3 is dropped/],
  [
    'two-leaders',
    'campaign n1; campaign n3; deliver requestVote from n1 to n2; deliver n2>n1#1; deliver requestVote from n3 to n2',
    /n2 denies its vote to n3: it already voted for n1/,
  ],
  [
    'stale-candidate',
    'partition n3; c1 put x=1 to n1; wait 100 ms; heal; wait 100 ms; campaign n3',
    /The network heals\. n3 stores index 1 \(x=1\) from n1\./,
  ],
])('the account of %s after "%s" has the step that decided it', async (id, moves, event) => {
  expect((await miss(id, moves)).events).toMatch(event);
});

it.each([
  [
    'stale-candidate',
    'partition n3; c1 put x=1 to n1; wait 100 ms; heal; wait 1 s; campaign n3',
    /^n3 already had x=1 when its timeout fired: it caught up \d+ ms after the heal\./,
  ],
  [
    'longest-log',
    'c2 put x=b to n3; wait 100 ms; restart n1; wait 1 s; campaign n1; campaign n1',
    /^n1 already had x=b when its timeout fired: it caught up \d+ ms after the restart\./,
  ],
])(
  '%s opens with a candidate that had caught up, and marks that step',
  async (id, moves, reason) => {
    const { game, reasons } = play(await loadChallenge(id), moves.split('; '));
    expect(reasons[0]).toMatch(reason);
    expect(listKeyEvents(game).filter(({ isDeciding }) => isDeciding)).toHaveLength(1);
  },
);

it.each(builtInChallenges)('$id explains each solution that lacks a move', async ({ id }) => {
  const challenge = await loadChallenge(id);
  const solution = storedSolution(challenge.scenario);
  const { explanation, hints } = challenge.scenario.challenge;
  const losses = [...solution.keys()]
    .map((index) => play(challenge, solution.toSpliced(index, 1)))
    .filter(({ game }) => game.status === 'lost');
  expect(losses).not.toEqual([]);
  for (const { events, reasons } of losses) {
    for (const text of [...reasons, ...events]) {
      expect(text).toMatch(/^\S+ .+\.$/);
      expect(text).not.toMatch(/undefined|null|NaN|Infinity|\.\.| {2}/);
      for (const secret of [explanation, ...hints]) expect(text).not.toContain(secret);
    }
    expect(events.length).toBeLessThanOrEqual(14);
  }
});
