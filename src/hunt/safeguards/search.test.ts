import { describe, expect, it } from 'vitest';
import { parseStoryActions } from '../../narration/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { findSafeguard, listSafeguards } from './search.ts';

/** Takes actions in free play, each at its time in milliseconds. */
const play = async (id: string, actions: Record<number, string>): Promise<Run> => {
  const protocol = await loadProtocol(id);
  const run = Run.start(protocol, freePlayOf(protocol).scenario);
  for (const [millis, text] of Object.entries(actions)) {
    run.advanceTo(milliseconds(Number(millis)));
    for (const action of parseStoryActions(run, text)) run.intervene(action);
  }
  return run;
};

const rulesOf = async ({ protocol, scenario }, nowMicros = seconds(60)) =>
  (await listSafeguards(protocol, scenario, nowMicros)).map(({ rule }) => rule.split('/')[1]);

const SPLIT = {
  1500: 'partition n3 n4 c2 | n1 n2 n5 c1',
  2100: 'c1 put x=cocoa to n2',
  2400: 'c2 put x=milk to n3',
};

describe('in free play', () => {
  it('credits an election with two candidates to one vote per term', async () => {
    expect(await rulesOf(await play('raft', { 1000: 'crash n3' }))).toEqual(['one-vote-a-term']);
  });

  it('credits the minority’s write to majorities, in the monitor’s words', async () => {
    const { protocol, scenario } = await play('raft', SPLIT);
    expect(await listSafeguards(protocol, scenario, seconds(3))).toMatchObject([
      {
        rule: 'raft/majority',
        actionMicros: 2_400_000,
        offFromMicros: 2_400_000,
        property: 'raft/state-machine-safety',
        sentence: expect.stringMatching(/^At index 2, .* n3 applied x=milk/),
      },
    ]);
  });

  it('credits the healing to terms, and not to majorities again', async () => {
    expect(await rulesOf(await play('raft', { ...SPLIT, 3900: 'heal' }))).toEqual([
      'majority',
      expect.stringMatching(/^(reject-stale-terms|step-down-on-higher-term)$/),
    ]);
  });

  it('names no rule for a lone proposal, which breaks only a lemma', async () => {
    expect(await rulesOf(await play('paxos', { 1000: 'c1 propose 1 to n1' }))).toEqual([]);
  });

  it.each([
    ['messages', { 3000: 'isolate n2', 3925: 'heal' }],
    ['zab', { 1500: 'c2 put x=1', 1505: 'crash n5', 2005: 'restart n5' }],
  ])('names no rule in %s that has nothing to do with %j', async (id, actions) => {
    expect(await rulesOf(await play(id, actions))).toEqual([]);
  });

  it('names a rule once, although a second action needs it too', async () => {
    const run = await play('raft', { ...SPLIT, 3000: 'c2 put x=tea to n3' });
    expect((await findSafeguard(run.protocol, run.scenario))?.rule).toBe('raft/majority');
    expect(await rulesOf(run)).toEqual(['majority']);
  });

  it('names nothing before the harm, or if the next action has prevented it', async () => {
    expect(await rulesOf(await play('raft', SPLIT), 2_401_000)).toEqual([]);
    expect(await rulesOf(await play('raft', { ...SPLIT, 2401: 'crash n3' }))).toEqual([]);
  });

  it('leaves an altered algorithm alone', async () => {
    const { protocol, scenario } = await play('raft', SPLIT);
    expect(
      await rulesOf({ protocol, scenario: { ...scenario, rulesOff: ['raft/pre-vote'] } }),
    ).toEqual([]);
  });

  it.each([
    { runEvents: 100, totalEvents: 1e6 },
    { runEvents: 1e6, totalEvents: 1_500 },
  ])('gives no answer beyond a budget of %o', async (budget) => {
    const { protocol, scenario } = await play('raft', SPLIT);
    expect(await findSafeguard(protocol, scenario, budget)).toBeNull();
  });
});
