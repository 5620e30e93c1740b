import { describe, expect, it } from 'vitest';
import { parametersChange } from '../../narration/setup/setup.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { tickClock } from '../../runtime/testing/test-clock.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { applySetup, switchRule } from './apply-setup.ts';
import { scenarioWithPendingSetupOf } from './wanted-scenario.ts';

const open = async (id, isAnimated) => {
  // Each reading of the clock takes time, so no machine finishes a replay in one frame.
  tickClock(10);
  const play = await openFreePlay(await loadProtocol(id));
  sendDefaultWrite(undefined, play.session);
  play.follow();
  if (isAnimated) play.session.animate();
  return { ...play, state: play.session.store.getState };
};

const resize = ({ session }) => applySetup(session, { nodes: 7 });
const dropRule =
  (index) =>
  ({ run, session }) =>
    switchRule(session, run().protocol.rules[index].id, false);
const set =
  (values) =>
  ({ run, session, state }) =>
    applySetup(
      session,
      parametersChange(run().protocol, scenarioWithPendingSetupOf(state()), values),
    );

describe.each([
  ['raft', [resize, dropRule(0)]],
  ['two-phase-commit', [dropRule(0), dropRule(1)]],
  ['dynamo', [set({ R: 1 }), set({ W: 1 })]],
])('a change of setup on an animated page, in %s', (id, changes) => {
  it('takes a second change during the first, as one edit', async () => {
    const [animated, plain] = [await open(id, true), await open(id, false)];
    const before = animated.run();
    for (const change of changes) {
      change(animated);
      expect(animated.run()).toBe(before);
      change(plain);
      plain.settle();
    }
    animated.settle();
    expect(animated.run()).not.toBe(before);
    expect(animated.run().scenario).toEqual(plain.run().scenario);
    expect(animated.run().nowMicros).toBe(plain.run().nowMicros);
    animated.session.undo();
    expect(animated.run().scenario).toEqual(before.scenario);
  });

  it('keeps the run and its setup when it is stopped, and says so', async () => {
    const play = await open(id, true);
    const { nowMicros, scenario } = play.run();
    changes[0](play);
    play.session.stay();
    play.settle();
    expect([scenarioWithPendingSetupOf(play.state()), play.run().nowMicros]).toEqual([
      scenario,
      nowMicros,
    ]);
    expect(play.state().note.text).toContain('the setup has not changed');
  });
});
