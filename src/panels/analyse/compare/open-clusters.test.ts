import { describe, expect, it } from 'vitest';
import { storyList } from '../../../compare/runs/story.ts';
import {
  comparisonHash,
  readComparison,
  replicationComparison,
} from '../../../compare/table/address.ts';
import { sendDefaultRead, sendDefaultWrite } from '../../../session/actions/instant-requests.ts';
import { comparisonLinkWithOthers } from '../../../session/routing/page-links.ts';
import { openComparedClusters } from './open-clusters.ts';
import releasedSteps from './released-steps.json';

const open = (view) => openComparedClusters(view, () => {});
const runsOf = ({ player }) => player.sides.map(({ session }) => session.playback.theRun());
const downIn = (clusters) =>
  runsOf(clusters).map(({ world }) =>
    world.nodeIds.filter((id) => world.node(id).status === 'down'),
  );
const LOST = 'Saved then lost';
const UNKNOWN = 'No answer outcome unknown';
const writeIn = ({ rows }) => rows.find(({ action }) => action.kind === 'operation').cells;
const wordsOf = ({ text, detail }) => `${text} ${detail}`;

it('shows the lost write of the first comparison at its key difference, and Raft’s election, in few steps', async () => {
  const clusters = await open(readComparison(comparisonLinkWithOthers('raft')));
  const { difference, steps } = clusters.player;
  expect(steps.map(([{ text }]) => text).join()).toMatch(/wins term 2/);
  expect(steps.length).toBeLessThanOrEqual(15);
  expect(
    steps
      .flat()
      .map(({ text }) => text)
      .join(),
  ).not.toMatch(/heals|Links cut/);
  expect(writeIn(clusters.results[difference]).map((cell) => wordsOf(cell) === LOST)).toEqual([
    false,
    true,
    false,
  ]);
  // Asynchronous replication allows the loss, so it is amber here as on the stage.
  expect(writeIn(clusters.results[difference])[1].tone).toBe('caution');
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
    const { results } = await open(readComparison('#/compare/replication'));
    expect(results.at(-1).costs.map((cost) => Number.parseInt(cost, 10))).toEqual([2, 4, 8, 12]);
  });

  it.each([
    ['one-way', [LOST, UNKNOWN, 'Aborted no effect', 'Saved ']],
    ['replica-dies', ['Saved at n1 and n2', UNKNOWN, 'Aborted no effect', 'Saved at n1 and n3']],
    [
      'leader-dies',
      [LOST, UNKNOWN, 'Committed but blocked: n2 and n3 in doubt', 'Saved at n2 and n3'],
    ],
  ])('differ as the takeaway of %s says', async (story, fates) => {
    const clusters = await open(replicationComparison(story));
    const { player, results } = clusters;
    expect(writeIn(results[player.difference]).map(wordsOf)).toEqual(fates);
    // After the repair, the write that timed out commits after all.
    expect(wordsOf(writeIn(results.at(-1))[1])).toBe('No answer but took effect');
    expect(results.at(-1).costs[2].includes('locks held')).toBe(story === 'leader-dies');
    const isBlocked = runsOf(clusters)[2].seen.some(({ monitor }) =>
      monitor.id.endsWith('/blocked'),
    );
    expect(isBlocked).toBe(story === 'leader-dies');
  });
});

it('repeats an action in every cluster, and keeps it and the step in the link', async () => {
  let after = null;
  const { player } = await openComparedClusters(
    { ...replicationComparison(), step: 2 },
    (_, view) => {
      after = view;
    },
  );
  player.sides[2].session.intervene({ kind: 'kill', node: 'n3' });
  const linked = await open(readComparison(comparisonHash((await open(after)).viewNow())));
  expect(downIn(linked)).toEqual([['n3'], ['n3'], ['n3'], ['n3']]);
});

describe('an action by hand', () => {
  const act = async (hash, action) => {
    let after = null;
    const { player } = await openComparedClusters(
      { ...readComparison(hash), showsResults: true },
      (_, view) => {
        after = view;
      },
    );
    action(player.sides[0].session);
    const clusters = await open(after);
    const actions = runsOf(clusters).map(({ scenario }) => scenario.script.at(-1).intervention);
    return { actions, row: clusters.results.at(-1).rows.at(-1) };
  };

  it('stays a read, with one row for all clusters', async () => {
    const { actions, row } = await act('#/compare/calm/raft,dynamo', (own) =>
      sendDefaultRead({ client: null, server: 'n2' }, own),
    );
    expect(actions.map(({ operation }) => operation.kind)).toEqual(['get', 'get']);
    expect(row).toMatchObject({ differs: false, cells: [{ text: '1' }, { text: '1' }] });
  });

  it('keeps a write’s server and value, which Paxos proposes', async () => {
    const { actions, row } = await act(
      '#/compare/calm/dynamo,multi-master,paxos:roles=together',
      (own) => sendDefaultWrite({ client: null, server: 'n5' }, own),
    );
    expect(
      actions.map(({ to, operation }) => `${to} ${operation.kind} ${operation.value}`),
    ).toEqual(['n5 put 2', 'n5 put 2', 'n5 propose 2']);
    expect(row.cells).not.toContain(null);
  });

  it('cuts off both leaders, whatever their names', async () => {
    const { row } = await act('#/compare/calm/raft,primary-backup', (own) =>
      own.intervene({ kind: 'partition', groups: [['n3']] }),
    );
    expect(row.cells.map(({ detail }) => detail)).toEqual(['hits leader n3', 'hits primary n1']);
  });
});

it('shows the stale read at the key difference of a partition', async () => {
  const { player, results } = await open(readComparison('#/compare/leader-cut-off/raft,dynamo'));
  expect(results[player.difference].rows.at(-1).cells.map(({ detail }) => detail)).toEqual([
    '',
    'stale',
  ]);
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
