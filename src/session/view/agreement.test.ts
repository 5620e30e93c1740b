/** Results whose moment a random run seldom hits. */
import { describe, expect, it } from 'vitest';
import { figureInput } from '../../kit/figures/input.ts';
import { defineProtocol, done, found, ms } from '../../kit/index.ts';
import { requestFatesOf } from '../../narration/endings/fates.ts';
import { finalClaimsOf } from '../../narration/endings/final-state.ts';
import { clusterViewWithRequests } from '../../narration/failures/findings.ts';
import {
  episodeOfLastActionAt,
  loadedPhasesOf,
  loadedReplyTags,
  loadNarrator,
} from '../../narration/index.ts';
import { judgeRunWithMovedAction } from '../../narration/moments/judge.ts';
import { comparePairTotals } from '../../narration/pairs/totals.ts';
import { violationToMarkAt } from '../../narration/violations.ts';
import { judgeCaseRun } from '../../narration/what-if/plots/judge.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { findViewDisagreements } from '../testing/disagreements.ts';

const ask = (client, to, operation) => ({ kind: 'operation', client, to, operation });
const put = (client, value, to, key = 'x') => ask(client, to, { kind: 'put', key, value });
const kill = (node) => ({ kind: 'kill', node });
const split =
  (...side) =>
  ({ world }: Run) => ({
    kind: 'partition',
    groups: [side, world.nodeIds.filter((id) => !side.includes(id))],
  });

/** Takes actions in free play, by their time in microseconds. */
const play = async (source, actions, settings = {}): Promise<Run> => {
  const protocol = typeof source === 'string' ? await loadProtocol(source) : source;
  await loadNarrator(protocol);
  const run = Run.start(protocol, { ...freePlayOf(protocol).scenario, ...settings });
  for (const [micros, steps] of Object.entries(actions)) {
    run.advanceTo(Number(micros));
    for (const step of [steps].flat()) run.intervene(typeof step === 'function' ? step(run) : step);
  }
  return run;
};

/** Requires that the views agree, and returns one request's row before and after the repair. */
const agreedRowsOf = (run: Run, name: string): readonly string[] => {
  const { faults, rows } = findViewDisagreements(run, loadedPhasesOf(run.protocol));
  expect(faults).toEqual([]);
  return rows.flatMap((row) => (row.name === name ? `${row.label}, ${row.tone}` : []));
};

describe('a commit record that a crash kept from the disk', () => {
  const writes = ['x', 'y'].map((key) => ({ key, value: '1' }));
  const crashWhileLogging = () =>
    play('two-phase-commit', {
      1500000: ask('c1', 'n1', { kind: 'transaction', writes }),
      1529031: kill('n1'),
    });

  it('leaves the transaction undecided until the restart aborts it', async () => {
    expect(agreedRowsOf(await crashWhileLogging(), 'x=1 y=1')).toEqual([
      'Undecided, caution',
      'Aborted, neutral',
    ]);
  });

  it('is not in the side figure', async () => {
    const run = await crashWhileLogging();
    const [figure] = (await run.protocol.loadFigure()).figures(figureInput(run));
    expect(figure.diagrams[1].rows[0].cells[0].text).toBe('undecided');
  });

  it('does not count for the judge of designs', async () => {
    const run = await crashWhileLogging();
    const [fate] = requestFatesOf(
      run.protocol,
      loadedPhasesOf(run.protocol),
      clusterViewWithRequests(run),
    );
    expect(fate.result.effect).toBe('pending');
  });
});

it('draws an allowed loss in solid amber, while What if still ranks it as bad', async () => {
  const run = await play(
    'primary-backup',
    { 2000000: split('n1', 'c1'), 2100000: put('c1', '1', 'n1'), 3000000: kill('n1') },
    { parameters: { acknowledge: 'none' } },
  );
  expect(judgeCaseRun(finalClaimsOf(run, loadedPhasesOf(run.protocol)))).toMatchObject({
    label: 'Lost',
    tone: 'bad',
    resultStyle: { tone: 'caution', isGrave: true },
  });
  expect(agreedRowsOf(run, 'x=1')).toEqual(['Lost, caution', 'Lost, caution']);
});

it.each([
  [put('c1', '1', 'n1'), put('c2', '1b', 'n2')],
  [put('c2', '1b', 'n2'), put('c1', '1', 'n1')],
])(
  'calls the loser of a merge discarded, whichever side writes first (%#)',
  async (first, second) => {
    const run = await play('session-guarantees', {
      1500000: split('n1', 'c1'),
      2000000: first,
      3000000: second,
    });
    expect(agreedRowsOf(run, 'x=1').at(-1)).toBe('Discarded, caution');
  },
);

it('uses that word in a story’s caption, callout and card too', async () => {
  const cops = await loadProtocol('cops');
  await loadNarrator(cops);
  const { scenario } = cops.scenarios.find(({ id }) => id === 'cut-off-data-centre');
  const run = Run.start(cops, scenario);
  run.advanceTo(580_000);
  expect(scenario.captions.find(({ atMicros }) => atMicros === 580_000).text).toMatch(
    /is discarded/,
  );
  expect(violationToMarkAt(run).label).toMatch(/is discarded$/);
  expect([...loadedReplyTags(run, run.operations).values()].map(({ label }) => label)).toContain(
    'discarded',
  );
});

it('loses a delivered write when every member crashes', async () => {
  const run = await play('virtual-synchrony', {
    1500000: put('c1', '1', 'n1'),
    2500000: ['n1', 'n2', 'n3', 'n4'].map(kill),
  });
  expect(agreedRowsOf(run, 'x=1')[0]).toBe('Lost, caution');
});

it('does not discard a write that a server may propose again', async () => {
  const run = await play('multi-paxos', {
    1500000: put('c2', '1', 'n2', 'y'),
    1526000: split('n4', 'c1'),
    1826000: ask('c1', 'n4', { kind: 'get', key: 'y' }),
    1874000: put('c1', '2', 'n4', 'y'),
    3874000: split('n5', 'c1'),
    4874000: put('c1', '1', 'n5'),
    4909000: split('n2', 'c1'),
  });
  expect(agreedRowsOf(run, 'x=1')).toEqual(['Not chosen, caution', 'Chosen, good']);
});

it('never puts a loss back into the future', async () => {
  const run = await play(
    'raft',
    {},
    { rulesOff: ['raft/majority'], rulesOffFromMicros: 2_900_000 },
  );
  const leaderAmong = (ids) =>
    ids.find((id) => run.protocol.describeNode(run.world.node(id).state).leads);
  const act = (action): void => {
    run.intervene(action);
    run.advanceTo(run.nowMicros + 1_000_000);
  };
  run.advanceTo(1_000_000);
  const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const old = leaderAmong(servers);
  const [follower, ...larger] = servers.filter((id) => id !== old);
  act(split(old, follower, 'c2')(run));
  act(put('c1', 'cocoa', leaderAmong(larger)));
  act(put('c2', 'milk', old));
  run.intervene({ kind: 'heal' });
  const labels: string[] = [];
  while (run.nowMicros < 4_300_000 && run.stepForward())
    labels.push(violationToMarkAt(run, { property: 'no-lost-writes' }).label);
  expect(labels.filter((label, index) => label !== labels[index - 1])).toEqual([
    'milk will be lost',
    'milk is lost',
  ]);
});

it('does not say that Dynamo’s replicas agree while only fallbacks hold a write', async () => {
  const run = await play('dynamo', {
    1500000: split('n4', 'n5', 'c2'),
    2000000: put('c1', '1', 'n1'),
    2500000: put('c2', '2', 'n4'),
  });
  const agreementAt = (micros: number) => {
    run.advanceTo(micros);
    return comparePairTotals([run]).find(({ title }) => title === 'Replicas agree').cells[0];
  };
  expect(agreementAt(5_000_000)).toMatchObject({ text: 'No, x=2 missing', tone: 'caution' });
  run.intervene({ kind: 'heal' });
  expect(agreementAt(10_000_000)).toMatchObject({ text: 'Yes', tone: 'good' });
});

describe('a user’s store, in which n2 overwrites the others’ data', () => {
  const mirror = defineProtocol({
    id: 'mirror',
    initialState: () => ({ data: {} }),
    durable: ['data'],
    replicas: { fields: ['data'] },
    states: {
      running: {
        request(node, { message: { operation, request } }) {
          const { key, kind, value } = operation;
          if (kind === 'put') node.state.data = { ...node.state.data, [key]: value };
          node.reply(request, kind === 'put' ? done : found(node.state.data[key]));
          if (node.id === 'n2') node.setTimer('tick', ms(100));
        },
        tick(node) {
          node.broadcast({ type: 'push', data: node.state.data });
          node.setTimer('tick', ms(100));
        },
        push(node, { message }) {
          node.state.data = message.data;
        },
      },
    },
  });

  it('has its loss in the caption, the row and the band, without reassurance', async () => {
    const run = await play(mirror, {
      500000: put('c1', 'tea', 'n2'),
      1000000: split('n1', 'c1'),
      2000000: put('c1', 'milk', 'n1'),
      3000000: { kind: 'heal' },
    });
    const { text } = episodeOfLastActionAt(run).stops.at(-1);
    expect(text).toContain('x=milk was acknowledged, but is lost');
    expect(text).not.toContain('No server is down');
    expect(agreedRowsOf(run, 'x=milk')).toEqual(['Lost, caution']);
  });

  it.each([
    ['first', {}],
    ['second', { 500000: put('c1', 'tea', 'n2') }],
  ])(
    'has no green band for a %s write that only a crashed server holds',
    async (_which, earlier) => {
      const run = await play(mirror, {
        ...earlier,
        1010000: put('c1', 'milk', 'n2'),
        1080000: kill('n2'),
      });
      expect(judgeRunWithMovedAction(run, loadedPhasesOf(mirror), [1_010_000]).tone).toBe(
        'caution',
      );
    },
  );
});
