import { describe, expect, it } from 'vitest';
import { storyList } from '../../../compare/runs/story.ts';
import {
  comparisonHash,
  readComparison,
  replicationComparison,
} from '../../../compare/table/address.ts';
import { formatInSentence } from '../../../narration/endings/fate-summary.ts';
import { comparisonWith } from '../../../session/routing/page-links.ts';
import { openClusters } from './open-clusters.ts';
import releasedSteps from './released-steps.json';

const open = (view) => openClusters(view, () => {});
const runsOf = ({ player }) => player.sides.map(({ session }) => session.playback.theRun());
const downIn = (clusters) =>
  runsOf(clusters).map(({ world }) =>
    world.nodeIds.filter((id) => world.node(id).status === 'down'),
  );
const LOST = 'lost (but acknowledged)';

it('shows the lost write of the first comparison at its key difference, and Raft’s election, in few steps', async () => {
  const clusters = await open(readComparison(comparisonWith('raft')));
  const { difference, steps } = clusters.player;
  expect(steps.map(([{ text }]) => text).join()).toMatch(/wins term 2/);
  expect(steps.length).toBeLessThanOrEqual(15);
  expect(
    steps
      .flat()
      .map(({ text }) => text)
      .join(),
  ).not.toMatch(/heals|Links cut/);
  expect(clusters.statuses[difference].map(({ tone }) => tone === 'bad')).toEqual([
    false,
    true,
    false,
  ]);
  for (const { operations } of runsOf(clusters)) expect(operations.length).toBeLessThanOrEqual(2);
});

it.each(storyList())('steps forwards through $id', async ({ id }) => {
  const { player } = await open(readComparison(`#/compare/${id}/abd,two-phase-commit?servers=3`));
  for (const side of [0, 1]) {
    const times = player.steps.map((step) => step[side].atMicros);
    expect(new Set(times).size).toBeGreaterThan(1);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  }
});

describe('four ways to replicate', () => {
  it('cost more messages from left to right', async () => {
    const { statuses } = await open(readComparison('#/compare/replication'));
    expect(statuses.at(-1).map(({ cost }) => Number.parseInt(cost, 10))).toEqual([2, 4, 8, 12]);
  });

  it.each([
    ['one-way', [LOST, 'not committed', 'aborted', 'chosen']],
    ['replica-dies', ['stored', 'not committed', 'aborted', 'chosen']],
    ['leader-dies', [LOST, 'not committed', 'blocked', 'chosen']],
  ])('differ as the takeaway of %s says', async (story, fates) => {
    const clusters = await open(replicationComparison(story));
    const { player, statuses } = clusters;
    expect(statuses[player.difference].map(formatInSentence)).toEqual(fates);
    // After the repair, the write that timed out commits after all.
    expect(formatInSentence(statuses.at(-1)[1])).toBe('committed (no reply)');
    expect(statuses.at(-1)[2].detail === 'after blocking').toBe(story === 'leader-dies');
    const isBlocked = runsOf(clusters)[2].seen.some(({ monitor }) =>
      monitor.id.endsWith('/blocked'),
    );
    expect(isBlocked).toBe(story === 'leader-dies');
  });
});

it('repeats an action in every cluster, and keeps it and the step in the link', async () => {
  let after = null;
  const { player } = await openClusters({ ...replicationComparison(), step: 2 }, (_, view) => {
    after = view;
  });
  player.sides[2].session.intervene({ kind: 'kill', node: 'n3' });
  const linked = await open(readComparison(comparisonHash((await open(after)).viewNow())));
  expect(downIn(linked)).toEqual([['n3'], ['n3'], ['n3'], ['n3']]);
});

it('opens a link with a time at that time of the busy runs', async () => {
  const [run] = runsOf(await open(readComparison('#/compare/leader-dies/abd?servers=3&t=1.284')));
  expect(run.nowMicros).toBe(1_284_000);
  expect(run.operations.length).toBeGreaterThan(20);
});

describe('a link to a step', () => {
  const timesOf = (clusters) => runsOf(clusters).map(({ nowMicros }) => nowMicros);
  /** An ending waits for replicas to catch up, which it did not in the release that wrote the samples. */
  const CATCH_UP_MICROS = 70_000;

  it.each(releasedSteps)('opens $hash at its released stop', async ({ hash, shownMicros }) => {
    const { player } = await open(readComparison(hash));
    for (const [side, { atMicros, role }] of player.steps[player.store.getState().index].entries())
      expect(Math.abs(atMicros - shownMicros[side])).toBeLessThanOrEqual(
        role === 'ending' ? CATCH_UP_MICROS : 0,
      );
  });

  it('names times, and opens at them even if no step has them', async () => {
    const hash = '#/compare/leader-dies/abd,two-phase-commit?servers=3';
    const plain = await open(readComparison(hash));
    const linked = await open(readComparison(`${hash}&at=2.345678,1.012345`));
    expect(timesOf(linked)).toEqual([2_345_678, 1_012_345]);
    expect(comparisonHash(linked.viewNow())).toBe(`${hash}&at=2.345678,1.012345`);
    for (const side of [0, 1]) {
      const [before, after] = [plain, linked].map(({ player }) =>
        player.steps.map((step) => step[side].atMicros),
      );
      expect(after).toEqual(expect.arrayContaining(before));
      expect(after).toEqual(after.toSorted((a, b) => a - b));
    }
  });

  it.each(['1', '1,soon', '1,2,3'])('is refused with the times %s for two clusters', (times) => {
    expect(readComparison(`#/compare/calm/abd,raft?at=${times}`)).toMatch(/its at cannot be/);
  });
});
