import { beforeEach, describe, expect, it } from 'vitest';
import { setup } from 'xstate';
import { defineProtocol, invariant } from '../../../kit/index.ts';
import { withStateChanges } from '../../../kit/statechart/state-changes.ts';
import {
  isWaitingForResults,
  loadedExperiments,
  loadNarrator,
  setDrivenByFrameLoop,
} from '../../../narration/index.ts';
import { freePlayOf } from '../../../protocols/free-play.ts';
import { gossip } from '../../../protocols/gossip/index.ts';
import { raft } from '../../../protocols/raft/index.ts';
import { performFreePlayStep } from '../../../session/free-play/take-step.ts';
import { createSession, pageSession } from '../../../session/store.ts';
import { storyNavigation } from '../../../session/story/story.ts';
import { Run } from '../../../sim/run/run.ts';
import { captionBandContentOf } from './band-content.ts';

const run = () => pageSession.store.getState().run;
const text = () => captionBandContentOf(pageSession.store.getState())?.text;

beforeEach(() => {
  const playground = raft.scenarios.find(({ id }) => id === 'playground');
  if (playground === undefined) throw new Error('Raft has a playground.');
  pageSession.open(raft, playground.scenario, 0, { isPausePressed: true });
});

it.each([raft, gossip])('tells a link’s partition at time 0 in $id', async (protocol) => {
  await loadNarrator(protocol);
  const intervention = { kind: 'partition', groups: [['n1']] } as const;
  const scenario = { ...freePlayOf(protocol).scenario, script: [{ atMicros: 0, intervention }] };
  pageSession.open(protocol, scenario, 0, { isPausePressed: true });
  expect(text()).toMatch(/^A partition separates n1/);
});

it('does not introduce the protocol while a link’s caption is being computed', async () => {
  await loadNarrator(raft);
  const script = [{ atMicros: 1_000_000, intervention: { kind: 'kill', node: 'n3' } }];
  pageSession.open(raft, { ...freePlayOf(raft).scenario, script }, 1_100_000, {
    isPausePressed: true,
  });
  const fresh = Run.start(raft, { ...run().scenario, seed: 9 });
  fresh.advanceTo(1_100_000);
  setDrivenByFrameLoop(fresh, true);
  expect(captionBandContentOf({ ...pageSession.store.getState(), run: fresh }).text).toBe('');
});

it('has a caption in every frame of Play while a long run’s results are computed', async () => {
  await loadNarrator(raft);
  const script = Array.from({ length: 40 }, (_, index) => ({
    atMicros: 1_000_000 + index * 100_000,
    intervention: {
      kind: 'operation',
      client: 'c1',
      operation: { kind: 'put', key: 'x', value: `v${index}` },
    },
  }));
  const stopAnimating = pageSession.animate();
  pageSession.open(raft, { ...freePlayOf(raft).scenario, script }, 5_100_000, {
    isPausePressed: true,
  });
  while (pageSession.store.getState().pendingSeek !== null) pageSession.frame(16);
  const captions = [text()];
  pageSession.play();
  expect(isWaitingForResults(run())).toBe(true);
  while (isWaitingForResults(run())) {
    pageSession.frame(16);
    captions.push(text());
  }
  stopAnimating();
  expect(captions[0]).toBe('Computing the results…');
  expect(captions.filter((caption) => !caption)).toEqual([]);
});

describe('the band above the stage', () => {
  it('describes a user action in a sentence', () => {
    pageSession.intervene({ kind: 'kill', node: 'n2' });
    expect(text()).toBe('n2 crashes.');
    const operation = { kind: 'put', key: 'x', value: '7' } as const;
    pageSession.intervene({ kind: 'operation', client: 'c1', operation, to: 'n1' });
    expect(text()).toBe('c1 asks n1 to write x=7.');
  });

  it('invites the user to act if only the library’s script has acted', () => {
    const [playground] = gossip.scenarios;
    if (playground === undefined) throw new Error('Gossip has a playground.');
    expect(playground.scenario.script).not.toEqual([]);
    pageSession.open(gossip, playground.scenario, playground.opensAtMicros, {
      isPausePressed: true,
    });
    expect(text()).toBe(gossip.summary);
    pageSession.intervene({ kind: 'kill', node: 'n2' });
    expect(text()).toBe('n2 crashes.');
  });

  it('describes the current state when the user has skipped an awaited action', () => {
    const visit = raft.scenarios.find(({ id }) => id === 'first-visit');
    if (visit === undefined) throw new Error('Raft has a story for a first visit.');
    pageSession.open(raft, visit.scenario, 600_000, { isPausePressed: true });
    expect(text()).toContain('Crash the leader');
    pageSession.seekTo(1_385_000);
    expect(text()).toBe(
      'n5 times out and starts an election for term 2. The story is waiting for your action at an earlier step.',
    );
  });

  it('explains a pause at a violation between two story stops', () => {
    const rule = 'raft/one-vote-a-term';
    const shown = raft.ruleScenarios?.().find((each) => each.rule === rule);
    if (shown === undefined) throw new Error('Raft shows what comes of two votes a term.');
    pageSession.open(raft, { ...shown.scenario, rulesOff: [rule] }, 0, {
      play: true,
      isPausePressed: true,
    });
    for (let frames = 0; frames < 2_000 && run()?.broken.length === 0; frames++) {
      if (pageSession.store.getState().mode !== 'playing') storyNavigation.next();
      pageSession.frame(100);
    }
    expect(text()).toMatch(/^Paused: .* is violated\. /);
    pageSession.seekTo(shown.scenario.untilMicros);
    expect(text()).toContain(run().broken[0].violation.sentence);
  });

  it('offers the story that the closing caption recommends', () => {
    const title = raft.scenarios.at(-1)?.scenario.title;
    const scenario = {
      protocol: 'raft',
      seed: 1,
      nodes: 3,
      clients: [],
      script: [],
      captions: [{ atMicros: 0, text: 'Start.' }],
      afterwards: `Open “${title}”.`,
      untilMicros: 1_000,
    };
    pageSession.open(raft, scenario, 1_000, { isPausePressed: true });
    expect(captionBandContentOf(pageSession.store.getState())).toMatchObject({
      kind: 'end',
      text: `The end. Start. Open “${title}”.`,
      next: title,
    });
    storyNavigation.next();
    expect(run()?.scenario.title).toBe(title);
  });

  it('adds no full stop after a title that is a question', () => {
    const captions = [{ atMicros: 500_000, text: 'n1 leads.' }];
    const scenario = {
      protocol: 'raft',
      seed: 1,
      nodes: 3,
      clients: [],
      script: [],
      captions,
      untilMicros: 2_000_000,
    };
    pageSession.open(raft, { ...scenario, title: 'What does a quorum buy?' }, 0, {
      isPausePressed: true,
    });
    expect(text()).toBe('What does a quorum buy?');
    pageSession.open(raft, { ...scenario, title: 'Quorums' }, 0, { isPausePressed: true });
    expect(text()).toBe('Quorums.');
  });

  it('keeps describing the cluster when a shortcut reports on the page', () => {
    pageSession.intervene({ kind: 'kill', node: 'n2' });
    pageSession.setConstantSpeed(true);
    pageSession.announce('There is no node number 9.');
    expect(text()).toMatch(/^n2 crashes\. With 4 of 5 servers/);
  });
});

describe('a user’s protocol that nobody has touched', () => {
  const session = createSession();
  /** Every server leads after its timeout, n3 first. */
  const define = async (invariants = []) => {
    const machine = setup({
      delays: { timeout: ({ context }) => 700 - 200 * Number(context.node.id.slice(1)) },
    }).createMachine({
      context: ({ input }) => ({ node: input.node }),
      initial: 'follower',
      states: { follower: { after: { timeout: 'leader' } }, leader: {} },
    });
    const protocol = withStateChanges(defineProtocol({ id: 'eager', machine, invariants }));
    await loadNarrator(protocol);
    session.open(protocol, freePlayOf(protocol).scenario, 0, { play: true });
  };
  const playUntil = (isThere: () => boolean): void => {
    for (let frame = 0; frame < 2_000 && !isThere(); frame++) session.frame(50);
  };
  const shown = () => captionBandContentOf(session.store.getState());

  it('invites an action only until its first step', async () => {
    await define();
    expect(shown().kind).toBe('invitation');
    playUntil(() => shown().kind !== 'invitation');
    expect(shown().text).toMatch(/^n3 .*leader/);
  });

  it('tells the violation at which Play stops', async () => {
    const count = (nodes) => nodes.filter(({ state }) => state.role === 'leader').length;
    await define([invariant('one-leader', (nodes) => count(nodes) < 2, { label: 'Two leaders' })]);
    playUntil(() => session.store.getState().mode === 'paused');
    expect(shown().text).toMatch(/Two leaders|“One leader” is violated/);
  });

  it('crashes its leader at the moment shown, and not n1 at the start', async () => {
    await define();
    session.seekTo(150_000);
    const [experiment] = loadedExperiments(session.playback.theRun().protocol);
    performFreePlayStep(session, { kind: 'start', experiment });
    expect(session.playback.theRun().scenario.script).toMatchObject([
      { atMicros: 150_000, intervention: { kind: 'kill', node: 'n3' } },
    ]);
  });
});
