import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { scenarioOf } from '../../protocols/testing/scenario-runs.ts';
import { sendDefaultWrite } from '../../session/actions/instant-requests.ts';
import { openMessageCard } from '../../session/messages/open-card.ts';
import { createSession } from '../../session/store.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { openFreePlayForPair } from '../../session/two-clusters/testing/open-pair.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { messageIdentityOf, recordStageAnimations } from '../testing/watched-stage.ts';

const LATE_MILLIS = 150;

const playWrite = async () => {
  const { run, session } = await openFreePlay(await loadProtocol('raft'), undefined, {}, 1_000_000);
  const stage = await recordStageAnimations(session);
  session.play();
  sendDefaultWrite(undefined, session);
  const playLateUntil = async (isThere) => {
    for (let frame = 0; !isThere(session.store.getState()); frame++) {
      expect(frame).toBeLessThan(300);
      await stage.frame();
      stage.wait(LATE_MILLIS);
    }
  };
  return { playLateUntil, run, session, stage };
};

describe('on a fast device', () => {
  it('every message is where the clock says, and none is prepared', async () => {
    const { session, stage } = await playWrite();
    const lags = [];
    for (let frame = 0; frame < 200; frame++) {
      const before = stage.look();
      await stage.frame();
      const { rate } = session.playback.helm.trajectory;
      lags.push(...before.map((micros) => Math.abs(session.shownMicros() - micros) / rate));
      expect(session.store.getState().upcoming).toEqual([]);
    }
    expect(lags.length).toBeGreaterThan(200);
    // In real milliseconds. A mark is off the trajectory only just after the pace has changed.
    expect(lags.toSorted((one, other) => one - other)[Math.floor(0.9 * lags.length)]).toBeLessThan(
      5,
    );
    expect(Math.max(...lags)).toBeLessThan(100);
  });

  it('Play keeps the pace that it has without a trajectory', async () => {
    const [steered, plain] = [await playWrite(), await playWrite()];
    await steered.stage.frame();
    plain.session.frame(1);
    for (let frame = 0; frame < 300; frame++) {
      await steered.stage.frame();
      plain.session.frame(16);
    }
    expect(steered.session.shownMicros()).toBeCloseTo(plain.session.shownMicros(), -2);
  });
});

describe('on a slow device', () => {
  it('replies set off before the run has sent them', async () => {
    const { playLateUntil, run, stage } = await playWrite();
    await playLateUntil(() => run().operations[0].outcome !== 'open');
    expect(stage.countEarly()).toBeGreaterThan(3);
  });

  it.each([
    [
      'a crash of its sender',
      (session, { from }) => session.intervene({ kind: 'kill', node: from }),
    ],
    ['Pause', (session) => session.toggle()],
    ['a dialog', (session) => session.store.setState({ dialog: 'share' })],
    ['a drag of the playhead', (session) => session.beginScrub()],
    [
      'an edit',
      (session) => session.rewrite({ ...session.playback.theRun().scenario, title: 'Mine' }),
    ],
  ])('a prepared message is sent before %s', async (_, change) => {
    const { playLateUntil, run, session } = await playWrite();
    await playLateUntil(({ upcoming }) => upcoming.length > 0);
    const [message] = session.store.getState().upcoming;
    change(session, message);
    const sent = [...run().records.between(0, run().eventCount)].flatMap((each) => each.sent);
    expect(sent.map(messageIdentityOf)).toContain(messageIdentityOf(message));
    expect(session.store.getState().upcoming).toEqual([]);
  });

  it('a selection or a menu leaves the run where it is', async () => {
    const { playLateUntil, session } = await playWrite();
    await playLateUntil(({ upcoming }) => upcoming.length > 0);
    const [micros, { trajectory }] = [session.shownMicros(), session.playback.helm];
    session.selectOnStage({ kind: 'node', id: 'n2' });
    expect([session.shownMicros(), session.playback.helm.trajectory]).toEqual([micros, trajectory]);
  });

  it('the message under the pointer is still in flight once it is pressed', async () => {
    const { playLateUntil, run, session, stage } = await playWrite();
    const message = run().world.messages().at(-1);
    const id = messageIdOf(message);
    session.setHover({ kind: 'message', id });
    await playLateUntil(() => message.arrivesAtMicros - session.shownMicros() < 2_500);
    stage.wait(1_000);
    expect(stage.look().length).toBeGreaterThan(0);
    openMessageCard(session, id);
    await stage.frame();
    expect(run().world.messages().map(messageIdOf)).toContain(id);
    expect(session.store.getState()).toMatchObject({ mode: 'paused', selection: { id } });
  });

  it.each(['first', 'second'])(
    'an action in a pair’s %s cluster lands in both at once',
    async (side) => {
      const pair = await openFreePlayForPair('raft');
      await pair.compare('primary-backup');
      const stage = await recordStageAnimations(pair.first);
      pair.first.play();
      sendDefaultWrite(undefined, pair.first);
      await stage.frame();
      stage.wait(LATE_MILLIS);
      const shownMicros = Math.max(...stage.look());
      pair[side].intervene({ kind: 'kill', node: 'n2' });
      const [one, other] = pair.runs().map(({ scenario }) => scenario.script.at(-1));
      expect([one.intervention.kind, other.intervention.kind]).toEqual(['kill', 'kill']);
      expect(one.atMicros).toBe(other.atMicros);
      expect(one.atMicros).toBeGreaterThan(shownMicros);
    },
  );

  it.each([0, 1, 2, 3])(
    'no message passes the violation at which Play pauses (%i)',
    async (phase) => {
      const { captions: _, ...figure8 } = scenarioOf(raft, 'figure-8');
      const session = createSession();
      session.open(raft, { ...figure8, rulesOff: ['raft/commit-only-own-term'] }, 0, {
        play: true,
      });
      session.setSpeed(0.05);
      const stage = await recordStageAnimations(session);
      while (session.store.getState().mode === 'playing') {
        await stage.frame();
        stage.wait(200 + 37 * phase);
      }
      const [{ atMicros }] = session.playback.theRun().broken;
      expect(session.shownMicros()).toBe(atMicros);
      expect(Math.max(...stage.seen.values())).toBeLessThanOrEqual(atMicros);
    },
  );
});
