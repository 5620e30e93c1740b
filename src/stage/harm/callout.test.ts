import { expect, it } from 'vitest';
import { copiesAtLocation, storedCopiesAt } from '../../narration/cluster.ts';
import { loadNarrator } from '../../narration/index.ts';
import { violationToMarkAt } from '../../narration/violations.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { OPEN_SUBJECT } from '../../scenario/stories/subject.ts';
import { requestRowsOf } from '../../session/view/request-rows.ts';
import { milliseconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { shownReplyTags } from '../clients/shown-tags.ts';
import { boxesAlong, boxesOverlap, distanceToBox } from '../layout/geometry.ts';
import {
  composeViolationLabel,
  markViolationsDuringTest,
  openScenarioAt,
  seekFully,
  stagesOnSmallScreens,
} from '../testing/harm-picture.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { violationLabelVariants } from './label-forms.ts';

const harmOf = (session) => session.store.getState().harm;

const openStory = async (id: string, story: string, atMillis: number, change = (same) => same) => {
  const protocol = await loadProtocol(id);
  await loadNarrator(protocol);
  const { scenario } = protocol.scenarios.find((each) => each.id === story);
  return markViolationsDuringTest(
    openScenarioAt(change(protocol), scenario, milliseconds(atMillis)),
  );
};

/** Partitions at 1 s, writes cocoa on the larger side at 2 s and milk at the old leader at 3 s, and heals at 4 s. */
const splitAndHeal = async (id: string, atMillis: number, rulesOff: readonly string[] = []) => {
  const protocol = await loadProtocol(id);
  await loadNarrator(protocol);
  const off = rulesOff.length > 0 && { rulesOff, rulesOffFromMicros: milliseconds(2_900) };
  const run = Run.start(protocol, { ...freePlayOf(protocol).scenario, ...off });
  const leaderOf = (ids) =>
    ids.find((node) => protocol.describeNode(run.world.node(node).state).leads) ?? ids[0];
  const act = (intervention): void => {
    run.intervene(intervention);
    run.advanceTo(run.nowMicros + milliseconds(1_000));
  };
  const write = (client, side, value) =>
    act({
      kind: 'operation',
      client,
      to: leaderOf(side),
      operation: { kind: 'put', key: 'x', value },
    });
  run.advanceTo(milliseconds(1_000));
  const servers = run.world.nodeIds.filter((node) => node.startsWith('n'));
  const larger = servers.filter((node) => node !== leaderOf(servers)).slice(-3);
  const smaller = servers.filter((node) => !larger.includes(node));
  act({
    kind: 'partition',
    groups: [
      [...larger, 'c1'],
      [...smaller, 'c2'],
    ],
  });
  write('c1', larger, 'cocoa');
  write('c2', smaller, 'milk');
  act({ kind: 'heal' });
  return {
    smaller,
    session: markViolationsDuringTest(
      openScenarioAt(protocol, run.scenario, milliseconds(atMillis)),
    ),
  };
};

it('marks nothing while a minority only waits', async () => {
  const { session } = await splitAndHeal('raft', 3_900);
  expect(harmOf(session)).toBeNull();
});

it('keeps one label while the minority’s write is acknowledged', async () => {
  const { session } = await splitAndHeal('raft', 3_500, ['raft/majority']);
  const { completedAtMicros } = session.playback.theRun().operations.at(-1);
  for (const offsetMicros of [-10, 0, 10]) {
    seekFully(session, completedAtMicros + offsetMicros);
    expect(harmOf(session).label).toBe('Committed logs disagree');
  }
});

it('points at the minority’s commit from its own side, clear of the cut', async () => {
  const { session, smaller } = await splitAndHeal('raft', 3_100, ['raft/majority']);
  session.store.setState({ subject: { ...OPEN_SUBJECT, property: 'raft/state-machine-safety' } });
  expect(harmOf(session)).toMatchObject({ id: 'raft/state-machine-safety', isStop: true });
  for (const screen of stagesOnSmallScreens({})) {
    const { boundaries, placed } = composeViolationLabel(session, screen);
    const milk = placed.frames.find(({ node }) => smaller.includes(node));
    expect(placed.frames.map(({ kind }) => kind)).toEqual(['chip', 'chip']);
    expect(
      placed.tails.map(([, tip]) => distanceToBox(tip, milk.box) < 1),
      screen.name,
    ).toEqual([true]);
    expect(boxesAlong(boundaries[0].line, 8).some((box) => boxesOverlap(box, placed.box))).toBe(
      false,
    );
  }
});

it.each([
  { id: 'raft', rulesOff: ['raft/majority'], label: 'milk is lost', node: 'c2', tone: 'bad' },
  {
    id: 'multi-master',
    rulesOff: [],
    label: 'Acknowledged write discarded',
    node: 'c1',
    tone: 'caution',
  },
])(
  'gives a loss in $id one colour on the stage, the card and the row',
  async ({ id, label, node, rulesOff, tone }) => {
    const { session } = await splitAndHeal(id, 6_000, rulesOff);
    const state = session.store.getState();
    expect(state.harm).toMatchObject({
      label,
      evidence: expect.arrayContaining([{ node }]),
      isMild: tone === 'caution',
    });
    expect(shownReplyTags(state.run, stageViewModelOf(state)).get(`${node}#1`).tone).toBe(tone);
    expect(requestRowsOf(state.run).find(({ request }) => request.client === node).tone).toBe(tone);
  },
);

it('says that a write will be lost while a running server holds it', async () => {
  const session = await openStory('primary-backup', 'both-sides-write', 460);
  expect(harmOf(session).label).toBe('x=2 will be lost');
});

it('withholds a loss that a later question asks about', async () => {
  const session = await openStory('primary-backup', 'first-visit', 1_000);
  expect(violationToMarkAt(session.playback.theRun()).label).toBe('x=2 is lost');
  expect(harmOf(session)?.id).not.toBe('no-lost-writes');
});

it('frames the cards of a stale read, the reader’s last', async () => {
  const session = await openStory('primary-backup', 'stale-read', 920);
  expect(harmOf(session)).toMatchObject({
    label: 'Stale read: not linearizable',
    evidence: [{ node: 'c2' }, { node: 'c1' }],
    isMild: true,
  });
});

const playWithout = async (rule: string): Promise<Run> => {
  const protocol = await loadProtocol(rule.split('/')[0]);
  const { scenario } = protocol.ruleScenarios().find((each) => each.rule === rule);
  const run = Run.start(protocol, { ...scenario, rulesOff: [rule] });
  run.advanceTo(scenario.untilMicros);
  return run;
};

it('says that a read returned siblings, and not that its reply is impossible', async () => {
  const protocol = await loadProtocol('dynamo');
  const run = Run.start(protocol, freePlayOf(protocol).scenario);
  for (const [client, value] of [['c1', 'cocoa'], ['c2', 'milk'], ['c1']]) {
    const operation = value ? { kind: 'put', key: 'x', value } : { kind: 'get', key: 'x' };
    run.intervene({ kind: 'operation', client, operation });
    if (value !== 'cocoa') run.advanceTo(run.nowMicros + 200_000);
  }
  expect(violationToMarkAt(run, { property: 'linearizable' }).label).toBe(
    'The read returned siblings',
  );
});

it('names an append that a read shows twice', async () => {
  expect(violationToMarkAt(await playWithout('raft/duplicate-detection')).label).toBe(
    'One write took effect twice',
  );
});

it('draws a loss red once a guarantee is broken, although durability is not promised', async () => {
  const run = await playWithout('viewstamped-replication/wait-for-quorum');
  const id = 'no-lost-writes';
  expect(violationToMarkAt(run, { property: id })).toMatchObject({ id, isMild: false });
});

it('takes a monitor’s evidence for a loss that names no write', async () => {
  const run = await playWithout('pbft/check-new-view');
  run.seekTo(milliseconds(443));
  const id = 'no-lost-writes';
  expect(violationToMarkAt(run, { property: id })).toMatchObject({
    id,
    evidence: [{ node: 'n1' }],
  });
});

it('strikes out the value that one server has wrongly replaced', async () => {
  const { broken, protocol, scenario } = await playWithout('gossip/last-writer-wins');
  const session = markViolationsDuringTest(openScenarioAt(protocol, scenario, broken[0].atMicros));
  const { servers } = stageViewModelOf(session.store.getState()).summary;
  expect(servers.find(({ id }) => id === 'n4').discarded).toMatchObject([{ value: 'blue' }]);
});

it('frames two replicas that have not converged by their deadline', async () => {
  const { session } = await splitAndHeal('send-to-all', 9_000);
  session.store.setState({ subject: { ...OPEN_SUBJECT, property: 'convergence' } });
  expect(harmOf(session).label).toBe('Replicas still differ');
  expect(composeViolationLabel(session, stagesOnSmallScreens({})[0]).placed.frames).toHaveLength(2);
});

it('keeps the dated label of an expected violation, in red', async () => {
  const session = await openStory('mutual-exclusion', 'coordinator-restarts', 90);
  expect(harmOf(session)).toMatchObject({ isMild: false, isStop: true });
  seekFully(session, milliseconds(2_000));
  expect(harmOf(session)).toMatchObject({
    isMild: false,
    evidence: null,
    label: expect.stringMatching(/^At .*: Both hold the lock \(expected\)$/),
  });
});

/** Returns a rule's counterexample at the violation of a property, and a reader of its callout. */
const stopAtViolation = async (rule: string) => {
  const run = await playWithout(rule);
  const { breaks: property } = run.protocol.ruleScenarios().find((each) => each.rule === rule);
  run.seekTo(run.broken.find(({ monitor }) => monitor.id === property).atMicros);
  return { run, callout: () => violationToMarkAt(run, { property }) };
};

it('marks the server until its wrong reply is on the card', async () => {
  const { callout, run } = await stopAtViolation('spanner/commit-wait');
  expect(callout().evidence).toEqual([{ node: 'n2' }]);
  run.seekTo(run.operations[1].completedAtMicros);
  expect(callout().evidence).toEqual([{ node: 'c1' }]);
});

it('frames the server that stays stuck, and not one that has delivered since', async () => {
  const { callout } = await stopAtViolation('bracha-broadcast/echo-quorum');
  expect(callout().evidence.map(({ node }) => node)).toEqual(['n2', 'n4']);
});

it('says who committed where no chip shows it', async () => {
  const { run } = await stopAtViolation('three-phase-commit/unanimous-yes');
  const session = markViolationsDuringTest(
    openScenarioAt(run.protocol, run.scenario, run.nowMicros),
  );
  const { labels } = stageViewModelOf(session.store.getState());
  expect(['n1', 'n3'].map((id) => labels.get(id).role)).toEqual(['Committed', 'Aborted']);
});

it('frames the hole where a chain’s tail lacks an update', async () => {
  const { callout, run } = await stopAtViolation('chain-replication/keep-sent');
  const labels = callout().evidence.map(({ node, place }) =>
    copiesAtLocation(storedCopiesAt(run, node), place).map(({ label }) => label),
  );
  expect(labels).toEqual([['x=1'], []]);
});

it('quotes the title of a monitor without a label, and keeps only its time after one server’s act', async () => {
  const watch =
    () =>
    ({ atMicros }) =>
      atMicros >= milliseconds(920) ? { nodes: ['n1'], sentence: 'It is late.' } : null;
  const session = await openStory('primary-backup', 'stale-read', 920, (protocol) => ({
    ...protocol,
    monitors: [{ id: 'early', kind: 'always', title: 'Early', watch }],
  }));
  expect(harmOf(session)).toMatchObject({ label: 'Violated: “Early”', evidence: [{ node: 'n1' }] });
  seekFully(session, milliseconds(990));
  expect(harmOf(session)).toMatchObject({ label: 'At 0.920 s: Violated: “Early”', evidence: null });
});

it.each(['word '.repeat(80), 'w'.repeat(300)])(
  'fits an overlong label on a phone (%#)',
  (label) => {
    for (const { lines, size } of violationLabelVariants(
      label,
      { width: 390, height: 240 },
      true,
    )) {
      expect(size.width).toBeLessThan(390);
      expect(lines.at(-1)).toMatch(/…$/);
    }
  },
);
