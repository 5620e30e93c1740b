import { describe, expect, it } from 'vitest';
import { loadExperiments } from '../../narration/experiments/experiment.ts';
import { runToStory } from '../../narration/stops/to-story.ts';
import { multiPaxos } from '../../protocols/multi-paxos/index.ts';
import { paxos } from '../../protocols/paxos/index.ts';
import { pbft } from '../../protocols/pbft/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { twoPhaseCommit } from '../../protocols/two-phase-commit/index.ts';
import { parseScenario } from '../../scenario/schema/schema.ts';
import { seconds } from '../../sim/data/time.ts';
import { parseStory } from '../../story/parse-story.ts';
import { printStory } from '../../story/print-story.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { partitionNodes, withAdjacentClients } from '../network/create-partition.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import {
  performExperimentTurn,
  restartWithNextSeed,
  setBackgroundTraffic,
  startExperiment,
} from './actions.ts';
import { pressNext } from './next-step.ts';
import { hasBackgroundTraffic } from './traffic.ts';

const at = (server) => ({ client: null, server });

describe('Next in free play', () => {
  it('starts the first experiment if the user has not acted', async () => {
    const { session, settle, stop } = await openFreePlay(twoPhaseCommit);
    await pressNext(session);
    settle();
    expect(stop().type).toBe('scene');
  });

  it('moves the messages to the next phase, and skips there on a second press', async () => {
    const { session, run, settle, stop } = await openFreePlay(raft);
    sendDefaultWrite(undefined, session);
    session.nextMoment();
    const times = new Set();
    for (; session.playback.isDriven(); session.frame(16)) times.add(run().nowMicros);
    expect(times.size).toBeGreaterThan(30);
    expect(stop()).toMatchObject({ atMicros: run().nowMicros, phase: { id: 'append' } });
    session.nextMoment();
    session.nextMoment();
    expect(session.playback.isDriven()).toBe(false);
    settle();
    expect(stop().phase.id).toBe('store');
    session.previousMoment();
    expect(stop().phase.id).toBe('append');
    session.skipToEnding();
    settle();
    expect(stop().ending).toBeDefined();
  });

  it('lets a request that follows it leave its client', async () => {
    const { session, run, follow, settle } = await openFreePlay(raft);
    sendDefaultWrite(undefined, session);
    follow();
    sendDefaultWrite(undefined, session);
    settle();
    const request = run()
      .world.messages()
      .find(({ message }) => message.type === 'request');
    expect(request.sentAtMicros).toBeLessThan(run().nowMicros);
  });

  it('has the captions that a pause during Play shows', async () => {
    const [stepped, played] = [await openFreePlay(paxos), await openFreePlay(paxos)];
    for (const { session } of [stepped, played]) sendDefaultWrite(undefined, session);
    const texts = new Set([played.stop().text]);
    for (played.session.play(); !played.stop().ending; texts.add(played.stop().text))
      played.session.frame(100);
    expect([...texts]).toEqual([stepped.stop().text, ...stepped.follow()]);
  });

  it('calls a value chosen although its client has given up and servers are down', async () => {
    const { session, follow } = await openFreePlay(paxos);
    for (const node of ['n1', 'n2', 'n3']) session.intervene({ kind: 'kill', node });
    sendDefaultWrite(undefined, session);
    follow();
    session.intervene({ kind: 'restart', node: 'n3' });
    expect(follow().at(-1)).toMatch(
      /Your value A is chosen.* c. gave up without learning the outcome/,
    );
  });

  it('ends a write by saying that it is committed', async () => {
    const { session, follow } = await openFreePlay(raft);
    sendDefaultWrite(undefined, session);
    expect(follow().at(-1)).toBe('Your write x=1 is committed, and all 5 servers have applied it.');
  });

  it('says why a write is blocked, and after the heal that it was discarded', async () => {
    const { session, follow } = await openFreePlay(raft);
    session.intervene({
      kind: 'partition',
      groups: [
        ['n3', 'n4', 'c2'],
        ['n1', 'n2', 'n5', 'c1'],
      ],
    });
    follow();
    sendDefaultWrite(at('n3'), session);
    expect(follow().at(-1)).toBe(
      'The logs have diverged at index 2. Your write x=1 is stored on n3 and n4, but not committed. c2 gave up without learning the outcome. n3 cannot reach n1, n2 and n5.',
    );
    session.intervene({ kind: 'heal' });
    expect(follow().at(-1)).toMatch(/Your write x=1 was discarded/);
  });

  it('does not call a write discarded while a log still has a copy', async () => {
    const { session, follow } = await openFreePlay(multiPaxos);
    partitionNodes(withAdjacentClients(new Set(['n5']), session), session);
    for (const server of ['n5', 'n2']) {
      follow();
      sendDefaultWrite(at(server), session);
    }
    follow();
    session.intervene({ kind: 'heal' });
    expect(follow().at(-1)).toMatch(/x=1, but a copy remains in an open slot at n5\./);
  });

  it('says that duelling leaders keep deposing each other', async () => {
    const { session, follow } = await openFreePlay(multiPaxos);
    session.interveneAll([
      { kind: 'cut', from: 'n5', to: 'n1' },
      { kind: 'cut', from: 'n1', to: 'n5' },
    ]);
    expect(follow().at(-1)).toMatch(/Leadership keeps changing: .* higher ballot/);
  });

  it('says that a crashed PBFT primary is replaced only once a request waits', async () => {
    const { session, follow } = await openFreePlay(pbft);
    session.intervene({ kind: 'kill', node: 'n1' });
    expect(follow().at(-1)).toMatch(
      /^The primary n1 is down, .* only while a request waits. Write/,
    );
    sendDefaultWrite(undefined, session);
    expect(follow().join(' ')).toMatch(/starts view 1 as primary.* x=1 is committed/);
  });

  it('does not blame a crashed follower for a write that was discarded', async () => {
    const { session, follow } = await openFreePlay(raft);
    session.intervene({
      kind: 'partition',
      groups: [
        ['n3', 'c2'],
        ['n1', 'n2', 'n4', 'n5', 'c1'],
      ],
    });
    session.intervene({ kind: 'kill', node: 'n5' });
    sendDefaultWrite(at('n3'), session);
    follow();
    session.intervene({ kind: 'heal' });
    expect(follow().at(-1)).toMatch(/x=1 was discarded/);
  });

  it('says why a transaction was refused', async () => {
    const { session, follow } = await openFreePlay(twoPhaseCommit);
    session.intervene({ kind: 'kill', node: 'n2' });
    sendDefaultWrite(at('n1'), session);
    expect(follow().at(-1)).toMatch(/^Your transaction .* is aborted \(no vote from n2/);
  });

  it('closes an action before it goes on to other traffic', async () => {
    const { session, follow, next } = await openFreePlay(raft);
    setBackgroundTraffic(session, true);
    sendDefaultWrite(undefined, session);
    expect(follow().at(-1)).toMatch(/^Your write x=100 /);
    expect(next()).toMatch(/^Meanwhile, c2 sends a request to write/);
  });
});

describe('the switch for other traffic', () => {
  const play = async () => {
    const { session, run, settle } = await openFreePlay(raft);
    const switchAt = (second, isOn) => {
      session.seekTo(seconds(second));
      settle();
      setBackgroundTraffic(session, isOn);
      settle();
      expect(hasBackgroundTraffic(run().scenario, run().nowMicros)).toBe(isOn);
    };
    const starts = () => {
      run().advanceTo(seconds(12));
      return run().operations.map(({ invokedAtMicros }) => invokedAtMicros / 1e6);
    };
    return { run, switchAt, starts };
  };

  it('lets requests start only while it is on, and leaves the past as it was', async () => {
    const { switchAt, starts } = await play();
    switchAt(2, true);
    switchAt(4, false);
    const first = starts();
    expect(first.length).toBeGreaterThan(2);
    expect(first.every((second) => second > 2 && second <= 4)).toBe(true);
    switchAt(7, true);
    switchAt(9, false);
    const later = starts().slice(first.length);
    expect(starts().slice(0, first.length)).toEqual(first);
    expect(later.length).toBeGreaterThan(2);
    expect(later.every((second) => second > 7 && second <= 9)).toBe(true);
  });

  it('forgets later switching when it is used in the past', async () => {
    const { run, switchAt, starts } = await play();
    switchAt(2, true);
    switchAt(4, false);
    switchAt(7, true);
    switchAt(3, false);
    expect(starts().every((second) => second <= 3)).toBe(true);
    switchAt(1, true);
    switchAt(1, false);
    expect(run().scenario.clients.filter(({ workload }) => workload)).toEqual([]);
  });

  it('is kept by a file and by a story', async () => {
    const { run, switchAt } = await play();
    for (const second of [2, 3, 4, 5, 6]) switchAt(second, second % 2 === 0);
    const { scenario } = run();
    expect(parseScenario(scenario)).toEqual({ kind: 'scenario', scenario });
    const vocabulary = vocabularyOf(raft);
    const text = printStory({ id: null, summary: '', scenario, rule: null }, vocabulary);
    expect(parseStory(text, vocabulary).story.scenario.clients).toEqual(scenario.clients);
  });
});

describe('an experiment', () => {
  it('accepts the user’s own action for a turn, and asks again after a different one', async () => {
    const { session, stop, follow } = await openFreePlay(raft);
    const [, , experiment] = await loadExperiments(raft);
    const [write, restart] = experiment.turns;
    startExperiment(session, experiment);
    expect(stop().turn).toBe(write);
    sendDefaultWrite(undefined, session);
    follow();
    expect(stop().turn).toBe(restart);
    session.intervene({ kind: 'pause', node: 'n4' });
    follow();
    expect(stop().turn).toBe(restart);
    performExperimentTurn(session, restart);
    follow();
    expect(stop().turn).toBeUndefined();
  });

  it('that cannot be set up says why, and leaves the run alone', async () => {
    const { session, run } = await openFreePlay(raft);
    const before = run();
    startExperiment(session, {
      title: 'T',
      question: 'Q?',
      scene: 'S.',
      setup: [{ note: 'none' }],
    });
    expect(session.store.getState().actionError.text).toMatch(/cannot be set up.*"none"/);
    expect(run()).toBe(before);
  });
});

it('a new decision can choose another value', async () => {
  const { session, run, follow } = await openFreePlay(paxos);
  const propose = (value) => {
    const operation = { kind: 'propose', value };
    session.intervene({ kind: 'operation', client: 'c1', operation });
    return follow().at(-1);
  };
  expect(propose('a')).toMatch(/^Your value a is chosen/);
  expect(propose('b')).toMatch(/^Your value b lost to a/);
  restartWithNextSeed(session);
  expect(run().operations).toEqual([]);
  expect(propose('b')).toMatch(/^Your value b is chosen/);
});

it('keeps the captions as the stops of a story, including a phase that an action interrupted', async () => {
  const { session, run, follow, look, next } = await openFreePlay(twoPhaseCommit);
  sendDefaultWrite(undefined, session);
  const texts = [look(), next(), next()];
  session.intervene({ kind: 'kill', node: 'n1' });
  texts.push(look(), ...follow());
  const scenario = runToStory(run());
  expect(scenario.captions.map(({ text }) => text).join(' ')).toBe(
    texts.join(' ').replace('Your ', 'The '),
  );
  // The ending is too long for one stop of a story.
  expect(scenario.captions).toHaveLength(texts.length + 1);
  expect(parseScenario(scenario)).toEqual({ kind: 'scenario', scenario });
});
