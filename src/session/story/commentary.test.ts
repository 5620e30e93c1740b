import { expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { counterexampleOf } from '../../scenario/stories/counterexample.ts';
import { withAwaitedActionsUntil } from '../../scenario/stories/pending-stops.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import { pageSession } from '../store.ts';
import { withComputedStops } from './added-stops.ts';
import { computeCommentary } from './commentary.ts';
import { storyNavigation } from './story.ts';
import { lastStopUpTo, storyPositionOf } from './story-state.ts';

const { player, theRun } = pageSession.playback;
const timesOf = (stops) => stops.map(({ atMicros }) => atMicros);

it('holds Play at every stop that Next shows, and pauses it at the violation', async () => {
  const zab = await loadProtocol('zab');
  const entry = zab.ruleScenarios().find(({ rule }) => rule === 'zab/accept-in-order');
  pageSession.open(zab, counterexampleOf(zab, entry), 0, { play: true });
  pageSession.setSpeed(1);
  await storyNavigation.loadCommentary();
  const held = new Set();
  while (pageSession.store.getState().mode === 'playing') {
    pageSession.frame(100);
    if (player.getSnapshot().value === 'waiting') held.add(theRun().nowMicros);
  }
  const written = stopsOf(theRun().scenario.captions);
  expect(withComputedStops(theRun(), written).length).toBeGreaterThan(written.length + 2);
  expect([...held, theRun().nowMicros]).toEqual(
    timesOf(withComputedStops(theRun(), written)).filter((each) => each <= theRun().nowMicros),
  );
  expect(theRun().nowMicros).toBe(theRun().broken[0].atMicros);
});

it.each([
  ['zab', 'stale-read'],
  ['primary-backup', 'wrong-successor'],
  ['chain-replication', 'fast-clock'],
])('stops a hurried Next at each violated criterion in %s/%s', async (protocolId, storyId) => {
  const protocol = await loadProtocol(protocolId);
  const { scenario } = protocol.scenarios.find(({ id }) => id === storyId);
  pageSession.open(protocol, withAwaitedActionsUntil(protocol, scenario, scenario.untilMicros), 0, {
    isPausePressed: true,
  });
  const loading = storyNavigation.loadCommentary();
  const written = stopsOf(scenario.captions);
  const texts = new Map();
  while (!storyPositionOf(theRun()).isOver) {
    storyNavigation.next();
    storyNavigation.next();
    await loading;
    texts.set(theRun().nowMicros, lastStopUpTo(theRun(), theRun().nowMicros).text);
    expect(storyPositionOf(theRun()).stops).toEqual(written);
  }
  const violated = judgeRun(theRun()).filter(
    ({ kind, status }) => kind === 'history' && status === 'violated',
  );
  expect(violated).not.toEqual([]);
  for (const { atMicros, sentence } of violated) expect(texts.get(atMicros)).toContain(sentence);
  expect([0, ...texts.keys()]).toEqual(expect.arrayContaining(timesOf(written)));
});

const tellWithout = async (rule: string): Promise<string> => {
  const protocol = await loadProtocol(rule.split('/')[0]);
  const entry = protocol.ruleScenarios().find((each) => each.rule === rule);
  const { stops } = await computeCommentary(protocol, counterexampleOf(protocol, entry));
  return stops.map(({ text }) => text).join(' ');
};

it('tells what a Byzantine server sends, and not what its honest handler meant to', async () => {
  expect(await tellWithout('pbft/check-new-view')).not.toContain('carrying over x=1');
  expect(await tellWithout('byzantine-generals/deadline')).toMatch(/sends .*retreat[^”]*” to n3/);
});
