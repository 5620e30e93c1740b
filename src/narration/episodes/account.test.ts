import { assert, describe, expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { raft } from '../../protocols/raft/index.ts';
import { nextFreePlayStepOf } from '../../session/free-play/next-step.ts';
import { createSession } from '../../session/store.ts';
import { computeCommentary } from '../../session/story/commentary.ts';
import { shownStopsOf } from '../../session/story/question-context.ts';
import { checkNotesOfChangedRun } from '../../session/testing/changed-runs.ts';
import {
  changedRaftWriteScript,
  SPLIT_PAXOS_DELIVERIES,
  startScript,
} from '../../session/testing/changed-scripts.ts';
import { withoutStoryId } from '../../sim/scenario/origin.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import {
  currentCaptionStop,
  episodeOfLastActionAt,
  outcomeLogOf,
  pendingQuorumTallies,
  playCaptionsSince,
  previousStop,
} from '../index.ts';
import { planWhatIfTable } from '../what-if/plan-table.ts';
import { DEFAULT_WHAT_IF_QUESTION } from '../what-if.ts';

const SAME_TERM = { 'newer-leader': 'term ≥ currentTerm' };
const BOTH_RESULTS = 'is true; the paper’s result is false.';

const tell = async (scenario: Scenario): Promise<readonly string[]> =>
  episodeOfLastActionAt(await startScript(scenario))?.stops.map(({ text }) => text) ?? [];

describe('the account of a changed script', () => {
  it('folds deliveries under Next and Back, ends with what broke and offers the original', async () => {
    const session = createSession();
    const { isDriven, theRun } = session.playback;
    session.open((await startScript(SPLIT_PAXOS_DELIVERIES)).protocol, SPLIT_PAXOS_DELIVERIES, 0, {
      isPausePressed: true,
    });
    const stops = episodeOfLastActionAt(theRun())?.stops ?? [];
    for (const [index, stop] of stops.slice(1).entries()) {
      session.nextMoment();
      while (session.store.getState().pendingSeek !== null || isDriven()) session.frame(100);
      expect([previousStop(theRun()), currentCaptionStop(theRun())]).toEqual([stops[index], stop]);
    }
    expect(stops.length).toBeLessThan(SPLIT_PAXOS_DELIVERIES.script.length);
    expect(stops.filter(({ decidingEvent }) => decidingEvent)).toHaveLength(4);
    expect(stops.at(-1)?.text).toMatch(/^“Agreement” is violated/);
    expect(stops[0]?.text).toContain('“The promises that end phase 1” is now');
    expect(stops.at(-2)?.text).toContain('With your change, n1 learns the value B.');
    expect(nextFreePlayStepOf(theRun()).kind).toBe('original');
    checkNotesOfChangedRun(theRun());
  });

  it('lists only the learners of a learned value', async () => {
    const ending = episodeOfLastActionAt(await startScript(SPLIT_PAXOS_DELIVERIES))?.stops.at(-1);
    expect(ending?.ending?.allClaims[0]?.result).toMatchObject({
      label: 'Learned',
      holders: { running: ['n3'] },
    });
  });

  it('ends with the verdict under a workload too', async () => {
    const workload = { everyMicros: [500_000, 600_000], keys: ['x'], operations: ['put'] } as const;
    const scenario = {
      ...changedRaftWriteScript({ 'enough-copies': 'false' }),
      script: [],
      clients: [{ workload }],
    };
    expect((await tell(scenario)).at(-1)).toContain('stops answering');
  });

  it('leads the deciding step with its effect, and leaves the values to the listing', async () => {
    const told = await tell(changedRaftWriteScript(SAME_TERM));
    expect(told.filter((text) => text.includes('your change'))).toEqual([
      expect.stringMatching(/^With your change, n\d forgets that votedFor was n\d/),
    ]);
    expect(told.join()).not.toContain('1 ≥ 1');
  });

  it('shows under Play what it shows under Next, and pauses at what broke', async () => {
    const session = createSession();
    session.open((await startScript(SPLIT_PAXOS_DELIVERIES)).protocol, SPLIT_PAXOS_DELIVERIES, 0, {
      play: true,
      isPausePressed: true,
    });
    const run = session.playback.theRun();
    const held = new Set([currentCaptionStop(run)]);
    while (session.store.getState().mode === 'playing') {
      session.frame(100);
      expect(session.store.getState().playCaption).toBeNull();
      if (session.playback.player.getSnapshot().value !== 'playing')
        held.add(currentCaptionStop(run));
    }
    expect([...held]).toEqual(episodeOfLastActionAt(run)?.stops);
  });

  it('tells the step that blocks a stalled request', async () => {
    const told = await tell(changedRaftWriteScript({ 'acknowledged-index': 'entries' }));
    expect(told.join(' ')).toMatch(/to write x=.*With your change/);
  });

  it('folds endless elections, and says that the cluster stops answering', async () => {
    const texts = await tell(
      changedRaftWriteScript({ 'outdated-log': '(lastLogTerm, lastLogIndex) ≤ last' }),
    );
    expect(texts.length).toBeLessThanOrEqual(20);
    expect(texts.at(-1)).toMatch(/^The changed algorithm stops answering/);
  });

  it.each([
    ['that the change has not mattered', { 'restart-vote': 'none' }, 'decided as the paper does'],
    ['which blank has halted the run', { 'next-term': 'currentTerm - 5' }, 'next-term'],
  ])('ends by saying %s', async (_, changes, words) => {
    expect((await tell(changedRaftWriteScript(changes))).at(-1)).toContain(words);
  });
});

describe('a changed algorithm', () => {
  it('shows both results under Play', async () => {
    const run = await startScript(changedRaftWriteScript(SAME_TERM));
    run.advanceTo(500_000);
    expect(playCaptionsSince(run, null).at(-1)?.text).toContain(BOTH_RESULTS);
  });

  it('draws the servers that were counted, but no size that a formula has replaced', async () => {
    const run = await startScript(SPLIT_PAXOS_DELIVERIES);
    run.advanceTo(45_000);
    expect(outcomeLogOf(run).quorums.past).toMatchObject([
      { status: 'complete', counts: [{ needed: 2 }] },
    ]);
    expect(pendingQuorumTallies(run.protocol, run.world.node('n3').state)).toEqual([]);
  });

  it('keeps none of a copied library story’s captions unqualified, and stops at the deciding step', async () => {
    const story = raft.scenarios.find(({ id }) => id === 'first-visit')?.scenario;
    assert(story);
    const scenario = { ...withoutStoryId(story), changes: SAME_TERM };
    const written = story.captions?.map(({ text }) => text);
    expect(shownStopsOf(raft, scenario).filter(({ text }) => written?.includes(text))).toEqual([]);
    expect((await computeCommentary(raft, scenario)).stops[0]?.text).toContain(BOTH_RESULTS);
  });

  it('has a table without “must”', async () => {
    const reasonsWith = async (changes: Partial<Scenario>) => {
      const setup = { ...freePlayOf(raft).scenario, ...changes };
      const { rows } = await planWhatIfTable(
        raft,
        { setup, question: DEFAULT_WHAT_IF_QUESTION },
        1,
      );
      return rows.flatMap(({ cells }) => cells.map(({ reason }) => reason));
    };
    expect((await reasonsWith({})).some((reason) => reason?.must)).toBe(true);
    expect(new Set(await reasonsWith({ changes: SAME_TERM }))).toEqual(new Set([null]));
  });
});
