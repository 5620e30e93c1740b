import { expect, it, onTestFinished, vi } from 'vitest';
import { findIndistinguishableRun } from '../../narration/run-indistinguishable-runs.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { tickClock } from '../../runtime/testing/test-clock.ts';
import { encodeTreeLink } from '../../scenario/links/encode-link.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { linkToLocation } from '../routing/address.ts';
import { createSession } from '../store.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { openFreePlayForPair } from '../two-clusters/testing/open-pair.ts';
import { branchTreeToLinkFormat, secondClusterOf } from './branches.ts';
import { indistinguishableRunBranchOf } from './indistinguishable-run-branch.ts';
import {
  canSuggestIndistinguishableRun,
  isIndistinguishableRunUnchanged,
  returnToUserRun,
  showIndistinguishableRun,
} from './other-run.ts';
import { branchTreeFromLinkFormat } from './rebuild-tree.ts';

const momentOf = ({ playback }) => [playback.theRun().nowMicros, playback.theRun().fingerprint()];

const openOtherRun = async () => {
  const { run, session, settle } = await openFreePlay(await loadProtocol('raft'));
  session.intervene({ kind: 'partition', groups: [['n3', 'n4']] });
  session.seekTo(run().nowMicros + 600_000);
  settle();
  session.select({ kind: 'node', id: 'n3' });
  const home = momentOf(session);
  expect(canSuggestIndistinguishableRun(session.store.getState(), 'n3')).toBe(true);
  showIndistinguishableRun(
    session,
    findIndistinguishableRun(run().protocol, { ...session.currentPlace(), observer: 'n3' }),
  );
  settle();
  return { home, run, session, settle, state: session.store.getState };
};

it('shows the other run at the same moment, as one undo step', async () => {
  const { home, run, session, state } = await openOtherRun();
  expect([run().nowMicros, run().world.node('n1').status]).toEqual([home[0], 'down']);
  expect(state().selection).toEqual({ kind: 'node', id: 'n3' });
  expect(state().aside).toContain('n3 cannot tell this run from yours');
  expect([
    isIndistinguishableRunUnchanged(state(), 'n3'),
    isIndistinguishableRunUnchanged(state(), 'n4'),
  ]).toEqual([true, false]);
  expect(canSuggestIndistinguishableRun(state(), 'n3')).toBe(false);
  session.undo();
  expect([momentOf(session), indistinguishableRunBranchOf(state().tree), state().aside]).toEqual([
    home,
    null,
    null,
  ]);
});

it('returns to the moment left after actions and branches in the other run, and discards them', async () => {
  const { home, session, settle, state } = await openOtherRun();
  session.forkHere();
  session.intervene({ kind: 'restart', node: 'n1' });
  settle();
  expect([isIndistinguishableRunUnchanged(state(), 'n3'), state().aside]).toEqual([false, null]);
  returnToUserRun(session);
  expect(momentOf(session)).toEqual(home);
  expect(state().tree.branches).toHaveLength(1);
});

it('keeps the way back in a link', async () => {
  const { home, run, session } = await openOtherRun();
  const { tree } = decodeLink(
    encodeTreeLink({
      ...session.currentPlace(),
      revision: run().protocol.revision,
      tree: branchTreeToLinkFormat(session.treeNow()),
    }).hash,
  );
  const reloaded = createSession();
  const settle = () => {
    while (reloaded.store.getState().pendingSeek) reloaded.frame(100);
  };
  reloaded.open(run().protocol, tree.branches[tree.current].scenario, home[0], {
    isPausePressed: true,
    tree: branchTreeFromLinkFormat(tree),
  });
  settle();
  expect(isIndistinguishableRunUnchanged(reloaded.store.getState(), 'n3')).toBe(true);
  returnToUserRun(reloaded);
  settle();
  expect(momentOf(reloaded)).toEqual(home);
});

it('keeps its caption when the other run takes several frames to open', async () => {
  const { run, session, settle, state } = await openOtherRun();
  returnToUserRun(session);
  session.seekTo(8_000_000);
  settle();
  const indistinguishableRun = findIndistinguishableRun(run().protocol, {
    ...session.currentPlace(),
    observer: 'n3',
  });
  // The page has listeners that write to the store, so later ones hear of the changes out of order.
  session.store.subscribe((now, before) => {
    if (now.pendingSeek !== before.pendingSeek) session.store.setState({ hover: null });
  });
  tickClock(1_000);
  showIndistinguishableRun(session, indistinguishableRun);
  expect(state().pendingSeek).not.toBeNull();
  settle();
  expect(state().aside).toContain('n3 cannot tell this run from yours');
  session.seekTo(7_000_000);
  settle();
  expect(state().aside).toBeNull();
});

it.each(['first', 'second'])(
  'shows the other run of a pair’s %s cluster alone, and returns to the pair',
  async (side) => {
    vi.stubGlobal('location', { hash: '', href: 'https://example.org/' });
    onTestFinished(() => vi.unstubAllGlobals());
    const pair = await openFreePlayForPair('raft');
    const { first, second, settle } = pair;
    await pair.compare('primary-backup');
    first.intervene({ kind: 'partition', groups: [['n3', 'n4']] });
    pair.wait(600);
    const session = pair[side];
    session.inspect({ kind: 'node', id: 'n3' });
    const home = [first, second].map(momentOf);
    const { protocol } = session.playback.theRun();
    expect(canSuggestIndistinguishableRun(session.store.getState(), 'n3')).toBe(true);
    await showIndistinguishableRun(
      session,
      findIndistinguishableRun(protocol, { ...session.currentPlace(), observer: 'n3' }),
      first,
    );
    settle();
    const state = first.store.getState();
    expect([state.run.protocol, state.companion, state.selection.id]).toEqual([
      protocol,
      null,
      'n3',
    ]);
    expect(isIndistinguishableRunUnchanged(state, 'n3')).toBe(true);
    expect(state.aside).toContain('n3 cannot tell this run from yours');
    const { tree } = decodeLink((await linkToLocation(first.currentPlace())).hash);
    expect(tree.branches[tree.current].twin.pairHash).toMatch(/^#\/raft\/.*&with=primary-backup\//);

    first.undo();
    settle();
    expect([first, second].map(momentOf)).toEqual(home);
    first.redo();
    first.inspect({ kind: 'node', id: 'n3' });
    first.intervene({ kind: 'kill', node: 'n4' });
    pair.wait(100);
    returnToUserRun(first);
    settle();
    expect([first, second].map(momentOf)).toEqual(home);
    expect(secondClusterOf(first.treeNow()).isInFront).toBe(side === 'second');
    expect(session.store.getState().selection.id).toBe('n3');
  },
);
