// @vitest-environment happy-dom

import { act } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { fakeTimersAndClock } from '../../runtime/testing/test-clock.ts';
import { toggleCrash } from '../../session/actions/commands.ts';
import { SessionProvider } from '../../session/store.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { mount } from '../testing/mount.tsx';
import { useShownRun } from './use-shown-run.ts';

const FRAME_MILLIS = 16;

const leaderOf = ({ protocol, world }) =>
  world.nodeIds.find((id) => {
    const { state, status } = world.node(id);
    return id.startsWith('n') && status === 'up' && protocol.describeNode(state).leads;
  });

const Leader = () => <output>{leaderOf(useShownRun())}</output>;

it.each(['raft', 'viewstamped-replication', 'multi-paxos'])(
  'names a new leader of %s in the caption at once, and in a panel before the next frame',
  async (id) => {
    const { run, session } = await openFreePlay(await loadProtocol(id), undefined, {}, 1_000_000);
    toggleCrash(session);
    session.play();
    mount(
      <SessionProvider value={session}>
        <Leader />
      </SessionProvider>,
    );
    fakeTimersAndClock();
    while (leaderOf(run()) === undefined)
      act(() => {
        vi.advanceTimersByTime(FRAME_MILLIS);
        session.playback.advanceFrame(FRAME_MILLIS, () => 0);
      });
    expect(session.store.getState().playCaption).toMatch(
      new RegExp(`^${leaderOf(run())} (wins|becomes)`),
    );
    act(() => void vi.advanceTimersByTime(1));
    expect(document.querySelector('output').textContent).toBe(leaderOf(run()));
  },
);
