import { expect, it } from 'vitest';
import { listRunStops, loadNarrator } from '../../narration/index.ts';
import { headlineOf } from '../../narration/results.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { milliseconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { chooseQuorums } from '../../stage/quorums/choose-quorums.ts';
import { countedServersOf, isQuorumComplete } from '../../stage/quorums/quorum-text.ts';
import { StageViewModelBuilder } from '../../stage/stage-view.ts';
import { loadSource } from './machines.testing.ts';

/** A lock whose quorum has neither a term nor a request. A server lends its vote until it is released. */
const LOCK = `
import { createMachine } from 'xstate';
import { defineProtocol, quorum, randomDelay, update } from 'quorate';
const machine = createMachine({
  context: ({ input }) => ({ node: input.node, grants: [], lentTo: null }),
  initial: 'idle',
  states: {
    idle: {
      entry: update((my) => { my.grants = []; my.node.broadcast({ type: 'Release' }); }),
      after: { think: 'waiting' },
    },
    waiting: {
      entry: ({ context }) => context.node.broadcast({ type: 'Acquire' }),
      on: { Grant: { actions: update((my, { from }) => { my.grants.push(from); }) } },
      always: { guard: quorum('grants'), target: 'holding' },
      after: { 100: 'idle' },
    },
    holding: { after: { 300: 'idle' } },
  },
  on: {
    Acquire: {
      guard: ({ context }) => context.lentTo === null,
      actions: update((my, { from }) => { my.lentTo = from; my.node.send(from, { type: 'Grant' }); }),
    },
    Release: {
      guard: ({ context, event }) => context.lentTo === event.from,
      actions: update((my) => { my.lentTo = null; }),
    },
  },
}, { delays: { think: randomDelay(100, 900) } });
export default defineProtocol({ id: 'lock', machine, cluster: { size: 5 } });`;

const holdersOf = (run: Run): readonly string[] =>
  serverIds(run.scenario).filter((id) => run.world.node(id).state.context.stateValue === 'holding');

it.each([
  ['its holder', true],
  ['a server that has no votes', false],
])('says whether the lock is lost with %s', async (_, isLost) => {
  const protocol = await loadSource(LOCK);
  await loadNarrator(protocol);
  const run = Run.start(protocol, freePlayOf(protocol).scenario);
  run.advanceTo(milliseconds(1));
  while (isLost && holdersOf(run).length === 0) run.advanceTo(run.nowMicros + milliseconds(5));
  run.intervene({ kind: 'kill', node: holdersOf(run)[0] ?? 'n1' });
  run.advanceTo(run.nowMicros + milliseconds(10_000));
  const ending = listRunStops(run).findLast(({ type }) => type === 'ending');
  expect(headlineOf(ending).includes('none reaches “holding” any more')).toBe(isLost);
});

it.each([1, 2, 3])('draws the quorum of a lock’s holder only, with seed %i', async (seed) => {
  const protocol = await loadSource(LOCK);
  const run = Run.start(protocol, { ...freePlayOf(protocol).scenario, seed });
  let drawnCount = 0;
  for (let millis = 0; millis < 2000; millis += 25) {
    run.advanceTo(milliseconds(millis));
    const holders = holdersOf(run);
    for (const { quorum } of chooseQuorums(run, new StageViewModelBuilder().build(run))) {
      if (isQuorumComplete(quorum)) expect(holders, `at ${millis} ms`).toContain(quorum.node);
      if (holders.length > 0) expect(countedServersOf(quorum), `at ${millis} ms`).not.toEqual([]);
      drawnCount += Number(isQuorumComplete(quorum));
    }
  }
  expect(drawnCount).toBeGreaterThan(0);
});
