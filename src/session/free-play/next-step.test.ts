import { expect, it } from 'vitest';
import { builtInChallenges } from '../../course/challenges/entries.ts';
import { textIds } from '../../course/chapters/library.ts';
import { chapterOf } from '../../course/chapters/protocols.ts';
import { episodeOfLastActionAt, loadedExperiments } from '../../narration/stops/narrator.ts';
import { abd } from '../../protocols/abd/index.ts';
import { protocols } from '../../protocols/index.ts';
import { paxos } from '../../protocols/paxos/index.ts';
import { primaryBackup } from '../../protocols/primary-backup/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { suggestedMainAction } from '../testing/offered-step.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { restartWithoutActions, startExperiment } from './actions.ts';
import { followUpActivityOf } from './follow-up.ts';
import { nextFreePlayStepOf, pressNext } from './next-step.ts';
import { performFreePlayStep } from './take-step.ts';

it('leads from the home page through a write, an election, diverged logs and their repair to a pair', async () => {
  const { run, session, settle, stop } = await openFreePlay(raft);
  const texts = [];
  while (nextFreePlayStepOf(run()).kind !== 'pair' && texts.length < 100) {
    await pressNext(session);
    settle();
    texts.push(stop().text);
  }
  expect(texts.join(' ')).toMatch(
    /is a client.* 3 of 5 are enough.* starts an election.* have diverged.* x=2 was discarded.* returned 3/,
  );
  expect(new Set(texts).size).toBe(texts.length);
  expect(texts.filter((text) => /retries|attempt/.test(text))).toHaveLength(1);
  expect(run().operations).toHaveLength(4);
  expect(nextFreePlayStepOf(run())).toMatchObject({ address: '#/pair/who-answers' });
});

it('drops an experiment’s question and answer at the first action after the answer', async () => {
  const { follow, run, session, settle } = await openFreePlay(raft);
  startExperiment(session, loadedExperiments(raft)[0]);
  settle();
  expect(follow().at(-1)).toContain('takes over');
  expect(episodeOfLastActionAt(run()).question).not.toBeNull();
  session.intervene({ kind: 'kill', node: 'n5' });
  expect(episodeOfLastActionAt(run()).question).toBeNull();
  expect(follow().at(-1)).not.toContain('takes over');
});

it('replaces the user’s own run only at a press of the button that says so', async () => {
  const { follow, run, session } = await openFreePlay(primaryBackup);
  sendDefaultWrite(undefined, session);
  follow();
  const own = run();
  await pressNext(session);
  expect(run()).toBe(own);
  await pressNext(session, true);
  expect(run().scenario.title).toBe(`Free play: ${loadedExperiments(primaryBackup)[0].title}`);
});

it('names each experiment in turn, also where a cluster decides only once', async () => {
  const { run, session, settle } = await openFreePlay(paxos);
  sendDefaultWrite(undefined, session);
  const names = [];
  for (let presses = 0; presses < 30; presses++) {
    session.skipToEnding();
    settle();
    const step = nextFreePlayStepOf(run());
    if ('address' in step) break;
    if ('experiment' in step) names.push(step.name);
    await pressNext(session, true);
    settle();
  }
  expect(names).toEqual(loadedExperiments(paxos).map(({ title }) => title));
});

it('returns from an experiment to the user’s run, its branches and its undo history', async () => {
  const { follow, run, session, settle } = await openFreePlay(abd);
  sendDefaultWrite(undefined, session);
  follow();
  session.forkHere();
  const { nowMicros, scenario } = run();
  await pressNext(session, true);
  expect(run().scenario.freePlay.experiment).toBe('crash-two-of-the-five');
  session.undo();
  settle();
  expect([run().scenario, run().nowMicros]).toEqual([scenario, nowMicros]);
  expect(session.store.getState()).toMatchObject({
    canUndo: true,
    tree: { branches: { length: 2 } },
  });
  session.redo();
  expect(run().scenario.freePlay.experiment).toBe('crash-two-of-the-five');
});

it('ends on a pair or on the protocol’s first challenge, wherever there is one', () => {
  for (const { id } of protocols.filter((each) => followUpActivityOf(each.id)?.kind !== 'pair')) {
    const challenge = builtInChallenges.find(({ protocol }) => protocol === id);
    expect(followUpActivityOf(id).address).toBe(
      challenge ? `#/challenge/${challenge.id}` : `#/chapter/${chapterOf(id)}`,
    );
  }
});

it('offers only chapters that exist', () => {
  expect(textIds).toEqual(
    expect.arrayContaining(protocols.flatMap(({ id }) => chapterOf(id) ?? [])),
  );
});

/** Presses the main button for as long as it acts on the cluster, and returns its labels. */
const suggestionsAfter = async ({ follow, run, session, settle }) => {
  const labels = [];
  for (follow(); labels.length < 10; follow()) {
    const { kind, name = kind } = nextFreePlayStepOf(run());
    if (!['advice', 'repair', 'request'].includes(kind)) break;
    labels.push(name);
    await pressNext(session, true);
    settle();
  }
  return labels;
};

it('skips the side on which the user has written, even through a new client', async () => {
  const play = await openFreePlay(abd);
  play.session.intervene({
    kind: 'partition',
    groups: [
      ['n1', 'n2', 'n3', 'c1', 'c2'],
      ['n4', 'n5'],
    ],
  });
  sendDefaultWrite({ client: null, server: 'n2' }, play.session);
  expect(await suggestionsAfter(play)).toEqual(['Send to n4', 'Heal the network']);
});

it('carries out the advice of an ending', async () => {
  const play = await openFreePlay(primaryBackup, undefined, { parameters: { failover: 'manual' } });
  play.session.intervene({ kind: 'kill', node: 'n1' });
  expect(await suggestionsAfter(play)).toEqual(['Promote n2', 'Send a request', 'Restart n1']);
});

it('names a timeout that is too short for the network, and scales it', async () => {
  const play = await openFreePlay(abd, undefined, {
    network: { latencyMicros: [90_000, 100_000] },
  });
  sendDefaultWrite(undefined, play.session);
  expect(play.follow().at(-1)).toContain('“Client timeout” is 500 ms');
  const step = suggestedMainAction(play.run());
  expect(step.name).toBe('Scale timeouts');
  performFreePlayStep(play.session, step);
  play.settle();
  expect(play.run().operations).toMatchObject([{ outcome: 'ok' }]);
});

it('starts again in the same setup, and Undo brings the actions back', async () => {
  const { run, session } = await openFreePlay(abd, undefined, { nodes: 3 });
  session.intervene({ kind: 'partition', groups: [['n1', 'n2', 'c1', 'c2'], ['n3']] });
  sendDefaultWrite({ client: null, server: 'n3' }, session);
  const { scenario } = run();
  restartWithoutActions(session);
  expect(run().scenario).toMatchObject({ nodes: 3, script: [], clients: { length: 2 } });
  session.undo();
  expect(run().scenario).toEqual(scenario);
});

it.each(['playing', 'paused'])('is still %s after it starts again', async (mode) => {
  const { session, settle } = await openFreePlay(abd);
  sendDefaultWrite(undefined, session);
  settle();
  if (mode === 'playing') session.play();
  restartWithoutActions(session);
  session.frame(100);
  expect(session.store.getState().mode).toBe(mode);
});

it('holds Play at no phase of a first or a second write', async () => {
  const { session, stop } = await openFreePlay(abd);
  const heldFrames = () => {
    sendDefaultWrite(undefined, session);
    session.play();
    let count = 0;
    for (let isHeld = true; isHeld || !stop().ending; count += Number(isHeld)) {
      session.frame(50);
      isHeld = session.playback.player.getSnapshot().value === 'waiting';
    }
    return count;
  };
  expect(heldFrames()).toBe(0);
  expect(heldFrames()).toBe(0);
});
