import { expect, it } from 'vitest';
import { keyCopy } from '../../kit/copies/copy.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { scenarioOf } from '../../protocols/testing/scenario-runs.ts';
import { Run } from '../../sim/run/run.ts';
import { summariseCluster } from './cluster-summary.ts';
import { isSameWrite } from './columns.ts';
import { copiesInFigureBox, isFigureBoxHovered } from './hovered-box.ts';
import { isCopyHovered } from './hovered-copy.ts';

const raft = await loadProtocol('raft');

const serversAt = (story: string, micros: number, crashed?: string) => {
  const run = Run.start(raft, scenarioOf(raft, story), { monitors: false });
  run.advanceTo(micros / 2);
  if (crashed) run.intervene({ kind: 'kill', node: crashed });
  run.advanceTo(micros);
  return summariseCluster(
    run,
    run.world.nodeIds.map((id) => run.world.node(id)),
    {},
  ).servers;
};

it('lights up only the no-op that is pointed at, on the stage and in a figure', () => {
  const servers = serversAt('playground', 2_000_000, 'n3');
  const noOps = servers.flatMap(({ id, holdings }) =>
    holdings.copies
      .filter(({ isNoOp }) => isNoOp)
      .map((copy) => ({ copy, box: { nodes: [id], entry: copy.place.index, text: copy.label } })),
  );
  expect(new Set(noOps.map(({ copy }) => copy.epoch)).size).toBeGreaterThan(1);
  for (const pointed of noOps) {
    const [hoveredCopy] = copiesInFigureBox(pointed.box, servers);
    for (const { box, copy } of noOps) {
      const isSameTerm = copy.epoch === pointed.copy.epoch;
      expect(isCopyHovered({ hoveredCopy, hoveredText: 'no-op' }, copy)).toBe(isSameTerm);
      expect(isFigureBoxHovered(hoveredCopy, box, servers)).toBe(isSameTerm);
    }
  }
});

it.each(['request', 'version'])('tells two writes of one value apart by their %s', (field) => {
  const [first, second, unknown] = ['1', '2', undefined].map((it) =>
    keyCopy('x', '1', 'applied', { [field]: it }),
  );
  expect([first, second, unknown].map((copy) => isSameWrite(first, copy))).toEqual([
    true,
    false,
    true,
  ]);
});

it('labels the entries that Figure 8 starts with by their term', () => {
  expect(serversAt('figure-8', 1_000).map(({ holdings }) => holdings.copies[0].label)).toEqual(
    Array(5).fill('term 1'),
  );
});
