import { expect, it } from 'vitest';
import { episodeOfLastActionAt, loadedExperiments } from '../../narration/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { restartLastCrashed, toggleCrash } from '../actions/commands.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { startExperiment } from '../free-play/actions.ts';
import { playFrame } from '../testing/hasty-walk.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { describeScreen, watchUntilCaptionSettles } from '../testing/split-transcript.ts';

const open = async (id, settings = {}) => {
  const play = await openFreePlay(await loadProtocol(id), undefined, settings, 1_000_000);
  play.session.play();
  return play;
};

const crash = (play) => {
  toggleCrash(play.session);
  return watchUntilCaptionSettles(play).join(' ');
};

it.each([1, 2, 3, 4, 5, 6])(
  'explains one election, and blames no split vote for the lack of a quorum (seed %i)',
  async (seed) => {
    const play = await open('raft', { seed });
    const first = crash(play);
    expect(first).toMatch(/for (n\d) in term \d, because its request came first\. \1 wins/);
    expect(crash(play)).not.toMatch(/an election|came first|a rival/);
    expect(crash(play)).not.toMatch(/split|a rival/);
    expect(describeScreen(play.run()).at(-1)).toMatch(/too few votes$/);
  },
);

it('tells a new reason for a refusal after the first election', async () => {
  const play = await open('raft');
  play.session.interveneAll([
    { kind: 'cut', from: 'n3', to: 'n1' },
    { kind: 'cut', from: 'n1', to: 'n3' },
  ]);
  expect(watchUntilCaptionSettles(play).join(' ')).toMatch(/wins.* log is behind/);
});

it.each([
  ['another request', (session) => sendDefaultWrite(undefined, session)],
  ['a crash', (session) => session.intervene({ kind: 'kill', node: 'n3' })],
])('drops the rest of a request’s steps at %s', async (_, act) => {
  const play = await open('abd');
  sendDefaultWrite(undefined, play.session);
  for (let left = 20; left > 0; left--) playFrame(play);
  act(play.session);
  expect(episodeOfLastActionAt(play.run()).play.steps).toEqual([]);
});

it('opens an experiment on its scene, before the forecast', async () => {
  const { run, session } = await open('two-phase-commit');
  const [experiment] = loadedExperiments(run().protocol);
  session.animate();
  session.onFrame(() => {});
  startExperiment(session, experiment);
  expect(session.store.getState().playCaption).toBe(experiment.scene);
});

it('leaves out a request’s steps at a speed that does not wait for them', async () => {
  const play = await open('paxos');
  play.session.setConstantSpeed(true);
  sendDefaultWrite(undefined, play.session);
  expect(watchUntilCaptionSettles(play)).toHaveLength(2);
});

it.each([
  ['playing', 'does nothing else', () => {}],
  ['paused', 'steps back', (session) => session.stepBack()],
])('is %s after the action that follows a violation, if the user %s', async (mode, _, act) => {
  const play = await open('send-to-all');
  crash(play);
  sendDefaultWrite(undefined, play.session);
  expect(watchUntilCaptionSettles(play).at(-1)).toMatch(/^Paused/);
  act(play.session);
  restartLastCrashed(play.session);
  expect(play.session.playback.isPlaying()).toBe(mode === 'playing');
});
