import { expect, test } from 'vitest';
import { describeFigure } from '../../../figures/describe.ts';
import { figureInput } from '../../../kit/figures/input.ts';
import { loadNarrator } from '../../../narration/index.ts';
import { narratedOutcomesOf } from '../../../narration/outcomes/run-outcomes.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { performExperiment } from '../../../session/testing/standard-experiments.ts';
import { walkExperiment } from '../../../session/testing/walks.ts';
import { markReplicaDifferences, replicaMarksOf } from './mark-replicas.ts';

/** Returns the text of a protocol's marked figures at an outcome of the partition experiment. */
const figuresAt = async (id: string) => {
  const protocol = await loadProtocol(id);
  const { figures } = await protocol.loadFigure();
  const { run } = performExperiment(protocol, 'partition');
  const outcomes = narratedOutcomesOf(run).filter(({ claim }) => claim);
  return (kind: string): string => {
    run.seekTo(outcomes.findLast((outcome) => outcome.kind === kind).atMicros);
    const input = figureInput(run);
    const marks = replicaMarksOf(run, input.nodes);
    return figures(input)
      .flatMap((figure) => describeFigure(markReplicaDifferences(figure, marks)))
      .join('\n');
  };
};

test.each([
  'raft',
  'multi-paxos',
  'zab',
  'viewstamped-replication',
  'primary-backup',
  'chain-replication',
  'pbft',
])('the logs of %s show where a conflict starts, and then the discarded write', async (id) => {
  const textAt = await figuresAt(id);
  expect(textAt('diverged')).toMatch(/n\d \(conflict\): .*first conflict\): x=1/);
  expect(textAt('discarded')).toMatch(/discarded\)?: .*x=1 \(struck out\)/);
});

test.each(['nakamoto', 'multi-master'])(
  'the graph of %s marks both sides of a conflict',
  async (id) => {
    const textAt = await figuresAt(id);
    expect(textAt('diverged').match(/in conflict/g)).toHaveLength(2);
  },
);

test.each(['multi-master', 'gossip', 'casper'])(
  'the figure of %s strikes out a discarded write',
  async (id) => {
    expect((await figuresAt(id))('discarded')).toMatch(/struck out/);
  },
);

test('no longer strikes out a write that has been committed at another index', async () => {
  const protocol = await loadProtocol('pbft');
  const { run } = await walkExperiment(
    protocol,
    (await loadNarrator(protocol)).experiments[0],
    () => {},
  );
  const discard = () => replicaMarksOf(run(), figureInput(run()).nodes).discard;
  expect(discard()).toBeNull();
  run().seekTo(narratedOutcomesOf(run()).findLast(({ kind }) => kind === 'discarded').atMicros);
  expect(discard().writes).toMatchObject([{ label: 'x=2' }]);
});
