// @vitest-environment happy-dom
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { loadListing } from '../../../../kit/algorithm/parse.ts';
import { loadCharts } from '../../../../kit/statechart/load-charts.ts';
import { nextDefaultWrite } from '../../../../narration/cluster/next-operation.ts';
import { namedOperationsOf, operationForButton } from '../../../../narration/cluster.ts';
import { freePlayOf } from '../../../../protocols/free-play.ts';
import { loadProtocol } from '../../../../protocols/index.ts';
import { listingFor } from '../../../../session/algorithm/find-line.ts';
import { narrateStep } from '../../../../session/inspector/describe-step.ts';
import { loadVariableReader } from '../../../../session/variables/load-reader.ts';
import { Run } from '../../../../sim/run/run.ts';
import { mount } from '../../../testing/mount.tsx';
import { ServerPanel } from './ServerPanel.tsx';

const ROW = '[aria-label="State"]';
const STEP = '[aria-label="Last step"]';

/** Starts free play, and makes a request after a second. */
const request = async (id: string, settings = {}) => {
  const protocol = await loadProtocol(id);
  const run = Run.start(protocol, { ...freePlayOf(protocol).scenario, ...settings });
  const loaded = {
    reader: await loadVariableReader(protocol),
    listing: listingFor(await loadListing(protocol), protocol, run.scenario),
    charts: await loadCharts(protocol),
    hasSideView: true,
  };
  run.advanceTo(1_000_000);
  const operation = nextDefaultWrite(run);
  if (operation) run.intervene({ kind: 'operation', client: 'c1', operation });
  const panelOf = (node) => <ServerPanel {...loaded} run={run} node={run.world.node(node)} />;
  const until = (matches) => {
    let step = run.stepForward();
    while (!matches(step) && run.nowMicros < 5_000_000) step = run.stepForward();
    return step;
  };
  return {
    ...loaded,
    run,
    panelOf,
    until,
    untilNote: (note) => until(({ effects }) => effects.some((each) => each.id === note)),
    rest: () => run.advanceTo(run.nowMicros + 500_000),
    read(node, selector) {
      const page = document.createElement('div');
      page.innerHTML = renderToStaticMarkup(panelOf(node));
      return [...page.querySelectorAll(selector)]
        .map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim())
        .join(' | ');
    },
  };
};

describe('the state row', () => {
  it.each([
    ['two-phase-commit', 'request-votes', 'c1#1: initial → collecting votes'],
    ['two-phase-commit', 'learn-commit', 'c1#1: prepared → committed'],
    ['three-phase-commit', 'request-votes', 'c1#1: initial → waiting'],
    ['three-phase-commit', 'vote-yes', 'c1#1: initial → uncertain'],
    ['raft', 'commit', 'State leaderx=1: stored → committed'],
  ])('shows the transition of %s at %s', async (id, note, expected) => {
    const { read, untilNote } = await request(id);
    expect(read(untilNote(note).node, ROW)).toBe(expected);
  });

  it('lists only a coordinator’s own states', async () => {
    const { read, untilNote } = await request('two-phase-commit');
    expect(read(untilNote('forget').node, `${ROW} li`)).toBe(
      'c1#1: | initial | collecting votes | committed | aborted',
    );
  });

  it.each(['two-phase-commit', 'three-phase-commit'])(
    'keeps the indices of the released charts of %s',
    async (id) => {
      const charts = await loadCharts(await loadProtocol(id));
      expect(charts.map(({ title }) => title)).toEqual([
        'Transaction',
        'Server',
        'Coordinator',
        'Participant',
      ]);
    },
  );
});

describe('the step', () => {
  it('never shows Raft’s commit without the test of the entry’s term', async () => {
    const { read, rest } = await request('raft');
    rest();
    expect(read('n3', 'span[data-rank="0"]')).toBe(
      'if log[N].term ≠ currentTerm then return | Reached: if N > commitIndex then applyUpTo(N) N = 2: 3 of 5 ≥ 3',
    );
  });

  it('keeps a guard whose rule is in a definition, and shows that definition', async () => {
    const { read, until } = await request('partial-replication');
    until(({ node, operation }) => node === 'n2' && operation);
    expect(read('n2', 'span[data-rank="0"]')).toContain('if not ready(u)');
    expect(read('n2', 'span[data-rank]:not([hidden])')).toContain('applied[j] ≥ u.W[j][i] − 1');
  });

  it('never shows Casper’s vote without its slashing conditions', async () => {
    const { read, untilNote } = await request('casper');
    expect(read(untilNote('vote').node, 'span[data-rank="0"]')).toMatch(
      /double :=.*surround :=.*if double or surround then return.*broadcast VOTE/,
    );
  });

  /** Selects the lines that get room first. */
  const firstRanks = (count: number): string =>
    Array.from({ length: count }, (_, rank) => `span[data-rank="${rank}"]`).join();

  it.each([
    ['primary-backup', 'store', 'reply ACK(matched)'],
    ['chain-replication', 'commit', 'send ACK(committed)'],
    ['partial-replication', 'apply', 'answers each copy with ACK'],
  ])('keeps the line that sent the message of %s', async (id, note, line) => {
    const { read, until } = await request(id);
    const step = until(
      ({ effects, node }) => node !== 'n1' && effects.some((each) => each.id === note),
    );
    expect(read(step.node, firstRanks(4))).toContain(line);
  });

  it('keeps the return of a branch that it shows', async () => {
    const { read, untilNote } = await request('primary-backup');
    expect(read(untilNote('store').node, firstRanks(4))).toContain('≤ prevEpoch | return');
  });

  it('keeps the quorum test of a caller', async () => {
    const { read, until } = await request('multi-raft');
    const step = until(({ effects }) =>
      effects.some(({ text }) => text?.includes('commits and applies')),
    );
    expect(read(step.node, firstRanks(3))).toContain('once a majority has it');
  });

  it('shows the quorum test first when a vote is only counted', async () => {
    const { read, reader, until } = await request('generalized-paxos');
    const step = until(
      (each) => each.kind === 'deliver' && narrateStep(reader, each).includes('has only'),
    );
    expect(read(step.node, firstRanks(2))).toContain('a quorum’s votes');
    expect(read(step.node, firstRanks(2))).not.toContain('castVote');
  });

  it('keeps the first-marker rule, and says where the initiator’s own report went', async () => {
    const { read, run, until } = await request('snapshot');
    const operation = operationForButton(run, namedOperationsOf(run.protocol)[0], 'n1');
    run.intervene({ kind: 'operation', client: 'c1', operation });
    until(({ effects, node }) => node === 'n1' && effects.some(({ id }) => id === 'report'));
    expect(read('n1', firstRanks(4))).toContain('if s is not recorded then record(s)');
    expect(read('n1', STEP)).toContain('Sent REPORT only to itself');
  });

  it.each([
    ['paxos', 'learn', '≥ majority 3 ≥ 3'],
    ['three-phase-commit', 'committed', 'are in target then return 4 ≥ 4'],
    ['three-phase-commit', 'committed', 'needed := the number of sites that voted'],
  ])('puts the count of %s beside its test', async (id, note, line) => {
    const { read, untilNote } = await request(id);
    expect(read(untilNote(note).node, 'span[data-rank]:not([hidden])')).toContain(line);
  });

  it('says that a reply came after the server had acted', async () => {
    const { read, until } = await request('abd');
    for (let count = 0; count < 3; count++)
      until(
        ({ kind, message, node }) => kind === 'deliver' && node === 'n1' && message.from !== 'c1',
      );
    expect(read('n1', STEP)).toContain('n1 has already acted on an earlier “VALUE');
  });

  it('strikes out a rule that is off', async () => {
    const { read, rest } = await request('raft', { rulesOff: ['raft/commit-only-own-term'] });
    rest();
    expect(read('n3', '[data-reached="false"] del')).toBe(
      'if log[N].term ≠ currentTerm then return',
    );
  });

  it('shows the user’s formula', async () => {
    const { read, rest } = await request('raft', { changes: { 'enough-copies': '|copies| ≥ 2' } });
    rest();
    expect(read('n3', `${STEP} mark`)).toBe('|copies| ≥ 2');
  });

  it('is a late reply at its own instant, and afterwards the commit again', async () => {
    const { read, reader, rest, until, untilNote } = await request('raft');
    untilNote('commit');
    const late = until(({ kind, node }) => kind === 'deliver' && node === 'n3');
    const { from } = late.message;
    expect(read('n3', STEP)).toContain(`Received ack index 2 from ${from}`);
    expect(narrateStep(reader, late)).toContain(
      `It sets nextIndex[${from}] to 3 and sets matchIndex[${from}] to 2.`,
    );
    rest();
    expect(read('n3', STEP)).toContain('n3 commits index 2');
  });

  it('is found after a long rest', async () => {
    const { panelOf, run } = await request('raft');
    while (run.eventCount < 6_000) run.advanceTo(run.nowMicros + 1_000_000);
    const { container } = mount(panelOf('n3'));
    await expect.poll(() => container.textContent).toContain('x=1: stored → committed');
  });

  it('can be a reply that is only counted', async () => {
    const { read, until } = await request('viewstamped-replication');
    until(
      ({ kind, message, operation }) =>
        kind === 'deliver' && operation && message.message.type === 'prepareOk',
    );
    expect(read('n1', STEP)).toMatch(/^Received PREPAREOK.*only 2 of the 3/);
  });

  it('can be a probe of SWIM', async () => {
    const { read } = await request('swim');
    expect(read('n2', STEP)).toMatch(/^(Timer probe period|Received ACK)/);
  });

  it('says of each message whether it still waits for the disk', async () => {
    const { read, until } = await request('chandra-toueg');
    const { node } = until(
      ({ effects, node: id, sent }) =>
        id === 'n3' && sent.length > 0 && effects.some(({ message }) => message?.type === 'ack'),
    );
    expect(read(node, STEP)).toMatch(/Sent .*Will send ACK 1/);
    until((step) => step.kind === 'diskDone' && step.node === node);
    expect(read(node, STEP)).not.toContain('Will send');
  });
});

describe('the variables', () => {
  it('underline only the record that is not on disk', async () => {
    const { read, rest } = await request('two-phase-commit');
    rest();
    expect(read('n1', '[data-unsaved="true"]')).toBe('end c1#1');
    expect(read('n1', '[data-storage="disk"] h3')).toBe(
      'On disk underlined: saved with the next write',
    );
  });

  it('include chain replication’s Sent until the tail acknowledges', async () => {
    const { read, rest, until } = await request('chain-replication');
    until(({ node, operation }) => node === 'n2' && operation);
    expect(read('n2', '[data-variable="Sent"] dd')).toBe('1 x=1');
    rest();
    expect(read('n2', '[data-variable="Sent"] dd')).toBe('empty');
  });

  it('name Raft’s leader as a story can corrupt it', async () => {
    const { read, run } = await request('raft');
    run.intervene({ kind: 'corrupt', node: 'n2', variable: 'leader', value: 'n5' });
    expect(read('n2', '[data-variable="leader"] dd')).toBe('n5');
  });
});
