import { expect, it } from 'vitest';
import { raft } from '../protocols/raft/index.ts';
import { sendDefaultWrite } from '../session/actions/instant-requests.ts';
import { partitionServers } from '../session/network/create-partition.ts';
import { openFreePlay } from '../session/testing/open-free-play.ts';
import { isRetryOverCutLinkAfterEnding } from './messages/idle-retry.ts';
import { laggingReplicas } from './nodes/marked-replicas.ts';
import { shownQuorums } from './quorums/shown-quorums.ts';
import { stageViewModelOf } from './use-stage.ts';

/** Commits a write, cuts off the leader n3 with n4, and goes to the majority's election. */
const electAnother = async () => {
  const play = await openFreePlay(raft);
  sendDefaultWrite(undefined, play.session);
  play.follow();
  partitionServers(['n3', 'n4'], play.session);
  play.follow();
  const writeToMinority = () => sendDefaultWrite({ client: null, server: 'n3' }, play.session);
  return { ...play, state: play.session.store.getState, writeToMinority };
};

it('shows the earlier quorum at the election, and not after the next action', async () => {
  const { follow, state, writeToMinority } = await electAnother();
  const hasEarlier = () => shownQuorums(state(), false).some(({ isEarlier }) => isEarlier);
  expect(hasEarlier()).toBe(true);
  writeToMinority();
  follow();
  expect(hasEarlier()).toBe(false);
});

it('tags a server that lacks only a no-op when paused, but not during Play', async () => {
  const { run, state } = await electAnother();
  expect(laggingReplicas(run(), stageViewModelOf(state()), false)).toEqual(['n3', 'n4']);
  expect(laggingReplicas(run(), stageViewModelOf(state()), true)).toEqual([]);
});

it('quietens the messages into a cut only once Play has passed the ending', async () => {
  const { follow, run, session, state, writeToMinority } = await electAnother();
  const isQuiet = () =>
    isRetryOverCutLinkAfterEnding(state(), { ...run().world.messages()[0], lossReason: 'cut' });
  writeToMinority();
  session.play();
  expect(isQuiet()).toBe(false);
  session.pressPause();
  follow();
  expect(isQuiet()).toBe(false);
  session.play();
  expect(isQuiet()).toBe(true);
});
