// @vitest-environment happy-dom
import { flushSync } from 'react-dom';
import { expect, it, vi } from 'vitest';
import { createStore } from 'zustand';
import { loadProtocol } from '../../protocols/index.ts';
import { toggleCrash } from '../../session/actions/commands.ts';
import { SessionProvider, useSession } from '../../session/store.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { mount } from '../testing/mount.tsx';
import { selectWholeState, useLowPrioritySelector } from './use-low-priority-selector.ts';
import { useShownRun } from './use-shown-run.ts';

const verdicts = createStore(() => 0);
const Caption = () => <output>{useSession(({ run }) => run.eventCount)}</output>;
const Panel = () => <output>{useShownRun().eventCount}</output>;
const Verdict = () => <output>{useLowPrioritySelector(verdicts, selectWholeState)}</output>;

it.each([
  ['Next', (play) => play.next()],
  ['Back', ({ session }) => session.previousMoment()],
  ['a step', ({ session }) => session.stepForward()],
  [
    'Pause',
    ({ session }) => {
      session.play();
      for (let frame = 0; frame < 30; frame++) session.frame(100);
      session.pressPause();
    },
  ],
])('a panel and the verdict render with the caption after %s', async (_, move) => {
  const play = await openFreePlay(await loadProtocol('raft'), undefined, {}, 1_000_000);
  const { run, session } = play;
  toggleCrash(session);
  play.next();
  mount(
    <SessionProvider value={session}>
      <Caption />
      <Panel />
      <Verdict />
    </SessionProvider>,
  );
  // Without `act`, a render at low priority stays pending, as on a slow computer.
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', false);
  const before = run().eventCount;
  flushSync(() => {
    move(play);
    verdicts.setState(run().eventCount);
  });
  expect(run().eventCount).not.toBe(before);
  expect([...document.querySelectorAll('output')].map(({ textContent }) => textContent)).toEqual(
    Array(3).fill(String(run().eventCount)),
  );
});
