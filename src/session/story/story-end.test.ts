import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { pageSession } from '../store.ts';
import { storyNavigation } from './story.ts';
import { storyPositionOf } from './story-state.ts';

/** Opens a story before its last caption, and returns its run once the command has been played. */
const playEnd = async (name, command, edit = (scenario) => scenario) => {
  const [id, storyId] = name.split('/');
  const protocol = await loadProtocol(id);
  const scenario = edit(protocol.scenarios.find((each) => each.id === storyId).scenario);
  pageSession.open(protocol, scenario, scenario.captions.at(-1).atMicros - 1, {
    isPausePressed: true,
  });
  await storyNavigation.loadCommentary();
  command();
  for (let frames = 0; frames < 2_000 && pageSession.store.getState().mode !== 'paused'; frames++)
    pageSession.frame(50);
  return pageSession.playback.theRun();
};

it.each(['send-to-all/two-writers', 'abd/minority-down', 'raft/first-election'])(
  'ends %s on the frame of its last caption, by Next and by Play',
  async (name) => {
    for (const command of [storyNavigation.next, () => pageSession.play()]) {
      const run = await playEnd(name, command);
      expect(run.nowMicros).toBe(run.scenario.captions.at(-1).atMicros);
      expect(storyPositionOf(run).isOver).toBe(true);
    }
  },
);

it.each([
  [
    'a closing sentence',
    'raft/first-election',
    (scenario) => ({ ...scenario, afterwards: 'Try five.' }),
  ],
  ['a missing rule', 'paxos/own-value', undefined],
  [
    'a user’s own captions',
    'raft/first-election',
    (scenario) => ({
      ...scenario,
      captions: scenario.captions.map((each) => ({ ...each, text: 'Watch.' })),
    }),
  ],
])('goes on after the last caption of a story with %s', async (_, name, edit) => {
  expect(storyPositionOf(await playEnd(name, storyNavigation.next, edit)).isOver).toBe(false);
});
