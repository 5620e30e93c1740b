import { expect, it } from 'vitest';
import { loadChallengeItem } from '../items/challenge.ts';
import { challengeAddress } from './address.ts';
import { judgeChallenge, replay, storedSolution } from './judge.ts';
import { loadChallenge } from './library.ts';

const missedAfter = async (id, moves) => {
  const { protocol, scenario } = await loadChallenge(id);
  const { conditions } = replay(protocol, scenario, [...moves, 'finish']).game;
  return conditions.filter(({ isMet }) => !isMet).map(({ text }) => text);
};

it('lets Paxos choose a value as soon as the player stops prolonging the duel', async () => {
  const solution = storedSolution((await loadChallenge('duelling-proposers')).scenario);
  for (const count of solution.keys())
    expect(await missedAfter('duelling-proposers', solution.slice(0, count))).toContain(
      'Avoid “A value is chosen”',
    );
});

it.each(['n2', 'n3', 'n4'])('splits PBFT with the accomplice %s, in any order', async (node) => {
  const { protocol, scenario } = await loadChallenge('two-traitors');
  const [primary, accomplice] = ['n1', node].map((id) => `byzantine ${id} as two-faced`);
  const writes = ['c1 put x=1 to n1', 'c2 put x=2 to n1'];
  for (const moves of [
    [primary, accomplice, ...writes],
    [...writes.toReversed(), accomplice, primary],
    [primary, ...writes, 'step', accomplice],
    [primary, ...writes, 'wait 100 ms', accomplice],
  ])
    expect(judgeChallenge(protocol, scenario, moves)).toMatchObject({
      status: 'won',
      moveCount: 4,
    });
});

it.each(['n1', 'n2 n3'])('cannot split PBFT with only %s', async (traitors) => {
  const { protocol, scenario } = await loadChallenge('two-traitors');
  const moves = [
    ...traitors.split(' ').map((id) => `byzantine ${id} as two-faced`),
    'c1 put x=1 to n1',
    'c2 put x=2 to n1',
  ];
  expect(judgeChallenge(protocol, scenario, moves).status).toBe('lost');
});

it('gives no mark for moves that win only with a changed algorithm', async () => {
  const { protocol, scenario } = await loadChallenge('two-leaders');
  const moves = ['campaign n1', 'campaign n3'];
  const { protection, solution, ...challenge } = scenario.challenge;
  const assigned = { ...scenario, challenge, rulesOff: [] };
  const changed = { ...assigned, changes: { 'enough-votes': 'true' } };
  const markOf = async (source) => {
    const item = await loadChallengeItem(challengeAddress(source, [], protocol.revision), '');
    return (await item.mark({ moves, score: 1 }))[0].score;
  };
  expect([await markOf(changed), await markOf(assigned)]).toEqual([1, 0]);
  expect(judgeChallenge(protocol, assigned, ['change enough-votes to true', ...moves]).status).toBe(
    'invalid',
  );
});
