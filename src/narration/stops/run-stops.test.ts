import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { bimodal } from '../../protocols/bimodal/index.ts';
import { dynamo } from '../../protocols/dynamo/index.ts';
import { multiMaster } from '../../protocols/multi-master/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { sendToAll } from '../../protocols/send-to-all/index.ts';
import { twoPhaseCommit } from '../../protocols/two-phase-commit/index.ts';
import { viewstampedReplication } from '../../protocols/viewstamped-replication/index.ts';
import { sendDefaultRead, sendDefaultWrite } from '../../session/actions/instant-requests.ts';
import { performExperimentTurn, startExperiment } from '../../session/free-play/actions.ts';
import { pressNext } from '../../session/free-play/next-step.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { outcomeSentence } from '../../session/text/announcements.ts';
import { worstClaim } from '../model/harm.ts';
import { episodeOfLastActionAt, loadedExperiments } from './narrator.ts';
import { listRunStops } from './stops.ts';

const at = (server) => ({ client: null, server });

const crashAfterCommit = async (protocol, node) => {
  const play = await openFreePlay(protocol);
  sendDefaultWrite(undefined, play.session);
  for (let presses = 0; presses < 3; presses++) play.next();
  expect(play.stop().phase.id).toBe('commit');
  play.session.intervene({ kind: 'kill', node });
  return play;
};

describe('the stop at which an action was taken', () => {
  it('is shown by Back, survives a reload and leads on to the action', async () => {
    const { next, run, session, settle, stop } = await crashAfterCommit(raft, 'n3');
    session.previousMoment();
    const { atMicros, eventCount, scenario } = session.playback.currentPlace();
    session.open(raft, scenario, atMicros, { eventCount, isPausePressed: true });
    settle();
    expect(stop()).toMatchObject({ atMicros: run().nowMicros, phase: { id: 'commit' } });
    expect(run().world.node('n3').status).toBe('up');
    expect(next()).toMatch(/^n3, the leader, crashes/);
  });

  it('lets another action replace it in a branch', async () => {
    const { run, session, stop } = await crashAfterCommit(raft, 'n3');
    session.previousMoment();
    session.intervene({ kind: 'kill', node: 'n1' });
    expect(stop().text).toMatch(/^n1 crashes\. With 4 of 5/);
    expect(run().world.node('n3').status).toBe('up');
    expect(session.store.getState().tree.branches).toHaveLength(2);
  });

  it('is the only one that Play passes in no time', async () => {
    const author = await crashAfterCommit(twoPhaseCommit, 'n1');
    author.follow();
    const stops = listRunStops(author.run()).filter(
      ({ atMicros }) => atMicros >= author.run().interventions[0].atMicros,
    );
    const { session, stop } = await openFreePlay(twoPhaseCommit, undefined, author.run().scenario);
    const texts = new Set([stop().text]);
    session.play();
    for (let frames = 0; frames < 2_000 && !stop().ending; frames++) {
      session.frame(100);
      texts.add(stop().text);
    }
    const lasting = stops.filter(({ atMicros }, index) => atMicros !== stops[index + 1]?.atMicros);
    expect(lasting).toHaveLength(stops.length - 1);
    expect([...texts]).toEqual(lasting.map(({ text }) => text));
  });
});

it('tells simultaneous actions in one stop', async () => {
  const { session, stop } = await openFreePlay(raft);
  session.interveneAll(['n1', 'n2', 'n4', 'n5'].map((node) => ({ kind: 'kill', node })));
  expect(stop().text).toMatch(/^n1, n2, n4 and n5 crash\. With 1 of 5/);
});

it('tells a cut between servers that a request follows at once', async () => {
  const { session, stop } = await openFreePlay(raft);
  session.interveneAll([
    { kind: 'cut', from: 'n1', to: 'n2' },
    { kind: 'cut', from: 'n2', to: 'n1' },
  ]);
  sendDefaultWrite(undefined, session);
  expect(stop().text).toMatch(/^Links cut: n1 – n2\. c1 asks/);
});

it('tells a redirect before the leader acts', async () => {
  const { next, session, stop } = await openFreePlay(raft);
  sendDefaultWrite(at('n1'), session);
  expect(next()).toMatch(/^n1 cannot serve .* redirects c\d to n3\.$/);
  next();
  expect(stop().phase.id).toBe('append');
});

describe('an ending', () => {
  it.each([
    [raft, 'n3', 'kill', 'restart'],
    [raft, 'n3', 'pause', 'resume'],
    [viewstampedReplication, 'n1', 'pause', 'resume'],
  ])(
    'waits until an old leader has learned what it missed (%#)',
    async (protocol, node, fault, repair) => {
      const { follow, run, session } = await openFreePlay(protocol);
      session.intervene({ kind: fault, node });
      follow();
      sendDefaultWrite(undefined, session);
      follow();
      session.intervene({ kind: repair, node });
      const texts = follow();
      expect(texts.length).toBeGreaterThan(1);
      expect(texts.at(-1)).toContain(`${node} has caught up.`);
      const { committedLength, epoch } = protocol.describeNode(run().world.node('n2').state);
      expect(protocol.describeNode(run().world.node(node).state)).toMatchObject({
        committedLength,
        epoch,
      });
    },
  );

  it('reports the writes of both sides, the lost one first', async () => {
    const { follow, session, stop } = await openFreePlay(multiMaster);
    session.intervene({ kind: 'partition', groups: [['n1', 'c1']] });
    for (const server of ['n1', 'n2']) sendDefaultWrite(at(server), session);
    expect(follow().at(-1)).toMatch(/x=1 .* x=2 /);
    session.intervene({ kind: 'heal' });
    follow();
    const { claims } = stop().ending;
    expect(claims.slice(0, 3).map(({ kind }) => kind)).toEqual([
      'discarded',
      'replicated',
      'reconciled',
    ]);
    expect(worstClaim(claims)).toBe(claims[0]);
  });

  it('mentions both of two requests with the same fate', async () => {
    const { follow, session } = await openFreePlay(raft);
    for (const server of ['n3', 'n1']) sendDefaultRead(at(server), session);
    expect(follow().at(-1)).toMatch(
      /c1’s request to read x returned no value. c2’s request to read x/,
    );
  });

  it('follows the violation that a restarted server’s first message reveals', async () => {
    const { follow, next, run, session } = await openFreePlay(twoPhaseCommit, undefined, {
      rulesOff: ['two-phase-commit/force-vote'],
    });
    sendDefaultWrite(undefined, session);
    for (let presses = 0; presses < 3; presses++) next();
    for (const kind of ['kill', 'restart']) {
      session.intervene({ kind, node: 'n3' });
      follow();
    }
    const stops = listRunStops(run());
    expect(stops.map(({ kind }) => kind)).toContain('violated');
    expect(worstClaim(stops.at(-1).ending.claims)).toMatchObject({ kind: 'lost', nodes: ['n3'] });
  });

  it('reports a request whose own ending an action cut off', async () => {
    const { follow, run, session } = await openFreePlay(raft);
    sendDefaultWrite(undefined, session);
    follow();
    session.seekTo(run().nowMicros - 1);
    expect(run().operations[0].outcome).toBe('ok');
    session.intervene({ kind: 'kill', node: 'n1' });
    expect(follow().at(-1)).toMatch(/^Your write x=1 is committed/);
  });
});

it('has the same violations after going back', async () => {
  const { follow, next, run, session } = await openFreePlay(bimodal);
  sendDefaultWrite(undefined, session);
  for (let presses = 0; presses < 3; presses++) next();
  session.previousMoment();
  follow();
  const straight = await openFreePlay(bimodal, undefined, run().scenario, run().nowMicros);
  const texts = (each) => listRunStops(each).map(({ text }) => text);
  expect(texts(run())).toEqual(texts(straight.run()));
});

describe('a last step after which nothing moves', () => {
  it('shares the ending’s stop, in Next and in Back', async () => {
    const { follow, session, stop } = await crashAfterCommit(twoPhaseCommit, 'n3');
    const texts = follow();
    expect(texts.filter((text) => text.includes(stop().lastStep.text))).toEqual([stop().text]);
    session.previousMoment();
    expect(stop().text).toBe(texts.at(-2));
  });

  it('keeps its own stop in a link to its instant, and if an action was taken there', async () => {
    const { follow, run, session, stop } = await crashAfterCommit(twoPhaseCommit, 'n3');
    follow();
    const { atMicros, text } = stop().lastStep;
    session.seekTo(atMicros);
    expect(stop().text).toBe(text);
    session.intervene({ kind: 'kill', node: 'n1' });
    expect(listRunStops(run()).at(-2).text).toBe(text);
  });
});

it('lets Result pass a violation, which the ending then names', async () => {
  const { session, settle, stop } = await openFreePlay(sendToAll);
  session.intervene({ kind: 'partition', groups: [['n3']] });
  sendDefaultWrite(at('n1'), session);
  settle();
  session.skipToEnding();
  settle();
  expect(stop().ending).toBeDefined();
  expect(stop().text).toContain('This run has violated “Agreement”.');
});

it('offers a run’s challenge at its ending', async () => {
  const { follow, run, session } = await openFreePlay(raft);
  session.intervene({ kind: 'kill', node: 'n1' });
  follow();
  run().annotate({ challenge: { goal: 'Break it.', conditions: [], allowances: [], par: 1 } });
  vi.stubGlobal('location', { hash: '' });
  onTestFinished(() => vi.unstubAllGlobals());
  await pressNext(session, true);
  await vi.dynamicImportSettled();
  expect(location.hash).toMatch(/^#\/challenge\/s\//);
});

describe('an experiment', () => {
  const partition = async () => {
    const play = await openFreePlay(dynamo);
    startExperiment(
      play.session,
      loadedExperiments(dynamo).find(({ turns }) => turns?.[0].prompt.includes('side of n1')),
    );
    play.settle();
    return play;
  };

  it.each([{ kind: 'kill', node: 'n1' }, { kind: 'heal' }])(
    'closes when a $kind makes its turn pointless',
    async (action) => {
      const { follow, run, session } = await partition();
      session.intervene(action);
      expect(follow().at(-1)).not.toContain('Your turn');
      expect(episodeOfLastActionAt(run()).question).toBeNull();
    },
  );

  it('repeats its turn after writes on the wrong side, and goes on once it is taken', async () => {
    const { follow, session, stop } = await partition();
    const { turn } = stop();
    for (const server of ['n3', 'n4', 'n5']) {
      sendDefaultWrite(at(server), session);
      follow();
      expect(stop().turn).toEqual(turn);
    }
    performExperimentTurn(session, turn);
    expect(follow().at(-1)).toMatch(/x=4 .*Your turn: write on the other side/);
  });

  it('is spoken with its question at the answer', async () => {
    const { follow, run, session } = await openFreePlay(raft);
    const [experiment] = loadedExperiments(raft);
    startExperiment(session, experiment);
    follow();
    expect(outcomeSentence(run())).toContain(experiment.question);
  });
});
