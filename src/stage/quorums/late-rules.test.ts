import { expect, it } from 'vitest';
import { outcomeLogOf } from '../../narration/index.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { pageSession } from '../../session/store.ts';
import { Run } from '../../sim/run/run.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { chooseQuorums } from './choose-quorums.ts';
import { shownQuorums } from './shown-quorums.ts';

const startWithout = async (
  rule: string,
  fromMillis: number,
  actions: readonly [number, object][],
): Promise<Run> => {
  const protocol = await loadProtocol(rule.split('/')[0]);
  return Run.start(protocol, {
    ...freePlayOf(protocol).scenario,
    nodes: 5,
    script: actions.map(([millis, intervention]) => ({ atMicros: millis * 1_000, intervention })),
    rulesOff: [rule],
    rulesOffFromMicros: fromMillis * 1_000,
  });
};

const request = (client: string, operation: object) => ({ kind: 'operation', client, operation });
const PUT = { kind: 'put', key: 'x', value: '1' };
const PROPOSE = { kind: 'propose', value: 'A' };
const SPLIT = {
  kind: 'partition',
  groups: [
    ['n1', 'n2', 'c1'],
    ['n3', 'n4', 'n5', 'c2'],
  ],
};

it.each([
  ['raft/majority', PUT, 1],
  ['zab/majority', PUT, 1],
  ['abd/majority', PUT, 1],
  ['multi-paxos/majority', PUT, 2],
  ['paxos/majority', PROPOSE, 1],
])('states no old threshold once %s is switched off', async (rule, operation, quorumSize) => {
  const [before, after]: number[][] = [[], []];
  for (const fromMillis of [1_525, 1_560, 1_900]) {
    const run = await startWithout(rule, fromMillis, [
      [1_500, SPLIT],
      [1_500, request('c1', operation)],
      [1_500, request('c2', operation)],
    ]);
    const builder = new StageViewModelBuilder();
    const thresholdsAt = (millis: number): number[] => {
      run.advanceTo(millis * 1_000);
      const view = builder.build(run);
      return [
        ...chooseQuorums(run, view).flatMap(({ earlier, quorum }) => [
          ...quorum.counts,
          ...(earlier?.counts ?? []),
        ]),
        ...[...view.nodes.values()].flatMap(({ quorums }) => quorums),
      ].map(({ needed }) => needed);
    };
    before.push(...thresholdsAt(fromMillis - 1));
    for (let millis = 0; millis < 400; millis += 20)
      after.push(...thresholdsAt(fromMillis + millis));
  }
  expect([Math.max(...before), Math.max(...after)]).toEqual([3, quorumSize]);
});

it('records an election that a server wins in its first step without the rule', async () => {
  const run = await startWithout('raft/majority', 1_600, [[1_500, SPLIT]]);
  run.advanceTo(2_000_000);
  const first = outcomeLogOf(run).quorums.past.find(({ atMicros }) => atMicros > 1_600_000);
  expect(first).toMatchObject({ phase: 'election', status: 'complete', counts: [{ needed: 1 }] });
});

it('shows each proposer in its own ballot, and no open count, as a second value is chosen', async () => {
  const run = await startWithout('paxos/keep-promise', 1_070, [
    [565, { kind: 'kill', node: 'n1' }],
    [1_065, request('c2', PROPOSE)],
    [1_070, request('c1', { ...PROPOSE, value: 'B' })],
  ]);
  while (
    run.nowMicros < 1_200_000 &&
    !run.broken.some(({ violation }) => /^Two values/.test(violation.sentence))
  )
    run.advanceTo(run.world.nextEventMicros());
  const { nodes } = new StageViewModelBuilder().build(run);
  expect(nodes.get('n4')).toMatchObject({ role: 'Proposes A', epoch: 4 });
  expect(nodes.get('n2')).toMatchObject({ role: 'Proposes B (stale)', epoch: 2 });
  const selection = { kind: 'node', id: 'n4' } as const;
  expect(shownQuorums({ ...pageSession.store.getState(), run, selection }, false)).toEqual([]);
});
