import { describe, expect, it } from 'vitest';
import { messageIdOf } from '../../sim/run/record.ts';
import { runBeforeCorrectionOf } from '../branches/branches.ts';
import { replaceEntry } from '../branches/script-edits.ts';
import { restartWithoutActions } from '../free-play/actions.ts';
import { applySetup } from '../setup/apply-setup.ts';
import { useAuthoring } from '../story/authoring.ts';
import { turnFreePlayIntoStory } from '../testing/author-story.ts';
import { playAfterRequest, sendMainRequest } from '../testing/main-request.ts';
import type { TestFreePlaySession } from '../testing/open-free-play.ts';
import { summariseCluster } from '../view/cluster-summary.ts';
import { repeatLaterActions } from './repeat-later.ts';
import { describeOutdatedCaptions } from './stops-to-check.ts';

const crash = ({ session }: TestFreePlaySession) => session.intervene({ kind: 'kill', node: 'n3' });
const kindsIn = ({ run }: TestFreePlaySession) =>
  run().scenario.script.map((each) => each.intervention.kind);
const textsOf = (captions) => captions.map(({ text }) => text);
const noticeIn = ({ session }: TestFreePlaySession) =>
  describeOutdatedCaptions(session.store.getState());

const propose = ({ run, session }: TestFreePlaySession, value: string): void => {
  const [entry] = run().scenario.script;
  const intervention = { ...entry.intervention, operation: { kind: 'propose', value } };
  session.edit(replaceEntry(session.scriptNow(), entry, { ...entry, intervention }));
};

/** Goes back to the first request's PREPARE, and drops the one to a server. */
const dropPrepare = (
  { next, run, session, settle }: TestFreePlaySession,
  receiver: string,
): void => {
  session.seekTo(run().scenario.script[0].atMicros);
  settle();
  next();
  const message = run()
    .world.messages()
    .find(({ to }) => to === receiver);
  session.intervene({ kind: 'drop', message: messageIdOf(message) });
  settle();
};

const ask = {
  question: 'Which value is chosen?',
  options: ['Mine', 'Another'].map((text) => ({ text, reply: 'See.' })),
  answer: { kind: 'option', option: 1 },
};

describe('a story with computed captions', () => {
  it('names a reworded step that changed and every question, but no other stop', async () => {
    const play = await playAfterRequest('paxos', []);
    const story = await turnFreePlayIntoStory(play, ([request, prepare, promise, ...rest]) => [
      { ...request, text: 'A client wants its value chosen.' },
      { ...prepare, text: 'Phase 1 begins.' },
      { ...promise, ask },
      ...rest,
    ]);
    propose(play, 'Z');
    expect((await story.captions()).slice(3)).toEqual(story.computed().slice(3));
    expect(noticeIn(play)).toBe('Check your own words at stops 1 and 3.');
    play.session.store.getState().ownWords.accept();
    expect(noticeIn(play)).toBeNull();
  });

  it.each(['chain-replication', 'abd'])('keeps the colours of free play in %s', async (id) => {
    const crashFirst = ({ session }: TestFreePlaySession) =>
      session.intervene({ kind: 'kill', node: 'n1' });
    const play = await playAfterRequest(id, [crashFirst, sendMainRequest]);
    const colours = () => {
      const { world } = play.run();
      return summariseCluster(
        play.run(),
        world.nodeIds.map((node) => world.node(node)),
        {},
      ).colours;
    };
    const before = colours();
    await turnFreePlayIntoStory(play);
    expect(before.size).toBeGreaterThan(1);
    expect(colours()).toEqual(before);
  });

  it('catches up after edits, Undo and Redo that do not wait for it', async () => {
    const play = await playAfterRequest('paxos', [crash]);
    const story = await turnFreePlayIntoStory(play);
    propose(play, 'Y');
    propose(play, 'Z');
    for (const step of [() => {}, play.session.undo, play.session.redo]) {
      step();
      expect(await story.captions()).toEqual(story.computed());
    }
  });

  it('moves reworded and added captions with their steps into another setup', async () => {
    const play = await playAfterRequest('paxos', []);
    const story = await turnFreePlayIntoStory(play, (captions) =>
      captions.toSpliced(
        2,
        1,
        { ...captions[2], text: 'Reworded.' },
        { atMicros: captions[2].atMicros + 1, text: 'Added.' },
      ),
    );
    applySetup(play.session, { network: { latencyMicros: [2_000, 3_000] } });
    const captions = await story.captions();
    expect(textsOf(captions)).toEqual(
      textsOf(story.computed()).toSpliced(2, 1, 'Reworded.', 'Added.'),
    );
    expect(captions[2].atMicros).toBe(story.computed()[2].atMicros);
  });

  it('keeps an end that the author has set', async () => {
    const play = await playAfterRequest('paxos', []);
    const story = await turnFreePlayIntoStory(play);
    play.session.rewrite({ ...play.run().scenario, untilMicros: 9_000_000 });
    await story.captions();
    applySetup(play.session, { network: { latencyMicros: [2_000, 3_000] } });
    expect(await story.captions()).toEqual(story.computed());
    expect(play.run().scenario.untilMicros).toBe(9_000_000);
  });

  it('updates an older story, whose captions say “your value”', async () => {
    const play = await playAfterRequest('paxos', []);
    const text = play.look();
    const story = await turnFreePlayIntoStory(play, (all) => all.with(-1, { ...all.at(-1), text }));
    propose(play, 'Z');
    expect(text).toContain('Your value A');
    expect((await story.captions()).at(-1).text).toContain('The value Z');
  });

  it('is left alone once every caption is the author’s', async () => {
    const play = await playAfterRequest('paxos', []);
    const story = await turnFreePlayIntoStory(play);
    const captions = [{ atMicros: 5_000, text: 'Only mine.' }];
    play.session.setCaptions({ captions });
    propose(play, 'Z');
    expect(await story.captions()).toEqual(captions);
  });

  it('leaves out a later action that a correction makes impossible, and says so', async () => {
    const play = await playAfterRequest('paxos', [(each) => dropPrepare(each, 'n2')]);
    const story = await turnFreePlayIntoStory(play);
    const { scenario } = play.run();
    const [{ atMicros }, drop] = scenario.script;
    play.session.seekTo(atMicros);
    const kill = { atMicros, intervention: { kind: 'kill', node: 'n5' } };
    play.session.rewrite({ ...scenario, script: [kill, drop] });
    expect(await story.captions()).toEqual(story.computed());
    expect(kindsIn(play)).toEqual(['kill']);
    expect(play.session.store.getState().announcement).toMatch(/leaves out “drop/);
  });

  it('disables such an action if the author has typed its time', async () => {
    const play = await playAfterRequest('paxos', [(each) => dropPrepare(each, 'n2')]);
    const story = await turnFreePlayIntoStory(play);
    const { scenario } = play.run();
    const [request, drop] = scenario.script;
    const kill = { atMicros: request.atMicros + 1, intervention: { kind: 'kill', node: 'n1' } };
    play.session.seekTo(request.atMicros);
    useAuthoring.setState({ form: { kind: 'text' } });
    play.session.rewrite({ ...scenario, script: [request, kill, drop] });
    useAuthoring.setState({ form: null });
    expect(await story.captions()).toEqual(story.computed());
    expect(kindsIn(play)).toEqual(['operation', 'kill']);
    expect(play.session.scriptNow().off).toHaveLength(1);
  });
});

describe('Repeat my later actions', () => {
  it('repeats them after two corrections, as one undo step', async () => {
    const play = await playAfterRequest('paxos', [crash, sendMainRequest]);
    dropPrepare(play, 'n2');
    dropPrepare(play, 'n4');
    const corrected = kindsIn(play);
    await repeatLaterActions(play.session);
    play.settle();
    expect(kindsIn(play)).toEqual([...corrected, 'kill', 'operation']);
    expect(play.stop().type).toBe('ending');
    expect(runBeforeCorrectionOf(play.session.treeNow())).toBeUndefined();
    play.session.undo();
    expect(kindsIn(play)).toEqual(corrected);
    expect(runBeforeCorrectionOf(play.session.treeNow())).toBeDefined();
  });

  it('keeps an action at its phase', async () => {
    const play = await playAfterRequest('paxos', []);
    restartWithoutActions(play.session);
    sendMainRequest(play);
    for (let presses = 0; presses < 3; presses++) play.next();
    const { id } = play.stop().phase;
    crash(play);
    play.follow();
    dropPrepare(play, 'n2');
    await repeatLaterActions(play.session);
    play.settle();
    play.session.seekTo(play.run().scenario.script.at(-1).atMicros);
    play.settle();
    play.session.previousMoment();
    play.settle();
    expect(play.stop().phase.id).toBe(id);
  });

  it('is not offered without later actions, or after a reset', async () => {
    const play = await playAfterRequest('paxos', []);
    dropPrepare(play, 'n2');
    expect(runBeforeCorrectionOf(play.session.treeNow())).toBeUndefined();
    play.follow();
    crash(play);
    dropPrepare(play, 'n4');
    expect(runBeforeCorrectionOf(play.session.treeNow())).toBeDefined();
    restartWithoutActions(play.session);
    expect(runBeforeCorrectionOf(play.session.treeNow())).toBeUndefined();
  });
});
