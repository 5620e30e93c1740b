import { describe, expect, it } from 'vitest';
import { figureInput } from '../../../../kit/figures/input.ts';
import { logGrid } from '../../../../kit/figures/log-grid.ts';
import { multiMaster } from '../../../../protocols/multi-master/index.ts';
import { raft } from '../../../../protocols/raft/index.ts';
import { twoPhaseCommit } from '../../../../protocols/two-phase-commit/index.ts';
import { viewstampedReplication } from '../../../../protocols/viewstamped-replication/index.ts';
import type { GridDiagram } from '../../../../sim/protocol/figure.ts';
import type { Protocol } from '../../../../sim/protocol/protocol.ts';
import { Run } from '../../../../sim/run/run.ts';
import { defineStories } from '../../../../story/parse-story.ts';
import { failureDetector } from '../../../../tools/protocol-template/index.ts';
import { cssColour } from '../../../../ui/epoch.ts';
import { replicaGrids } from './replica-grid.ts';

const runAt = (protocol: Protocol, scenario: string, atMicros: number): Run => {
  const found = protocol.scenarios.find(({ id }) => id === scenario);
  if (found === undefined) throw new Error(`There is no scenario ${scenario}.`);
  const run = Run.start(protocol, found.scenario);
  run.advanceTo(atMicros);
  return run;
};

const replicaGrid = (run: Run) => replicaGrids(run)[0] as GridDiagram;

const texts = (grid?: GridDiagram) =>
  grid?.rows.map(({ cells }) => cells.map((cell) => cell?.text).join());

const play = (protocol: Protocol, script: string, atMillis: number): Run =>
  runAt(
    {
      ...protocol,
      scenarios: defineStories(
        `# test: Test (ends 1 s)\nA test.\nwith nodes 3, clients 1\n${script}`,
        protocol,
      ).scenarios,
    },
    'test',
    atMillis * 1000,
  );

/** Formats a row as each entry's epoch, in brackets if it is uncommitted, or `.` if it is missing. */
const signs = ({ rows }: GridDiagram, id: string): string | undefined =>
  rows
    .find(({ node }) => node === id)
    ?.cells.filter((cell) => cell?.style !== 'plain')
    .map((cell) => {
      if (cell === null) return '.';
      return cell.style === 'filled' ? cell.shortText : `(${cell.shortText})`;
    })
    .join(' ');

const marked = ({ columns, rows }: GridDiagram): readonly string[] =>
  rows.flatMap(({ label, cells }) =>
    cells.flatMap((cell, index) => (cell?.isMarked ? `${label} ${columns[index]?.label}` : [])),
  );

describe('the grid of logs', () => {
  const partitioned = replicaGrid(runAt(raft, 'wrong-side', 1_284_000));

  it('holds the seven logs of Figure 7, aligned by index', () => {
    const grid = replicaGrid(runAt(raft, 'figure-7', 0));
    expect(grid.columns.map(({ label }) => label).join(' ')).toBe('1 2 3 4 5 6 7 8 9 10 11 12');
    expect(grid.rows.map(({ label }) => label).join(' ')).toBe('n1 n2 n3 n4 n5 n6 n7');
    expect(signs(grid, 'n1')).toBe('(1) (1) (1) (4) (4) (5) (5) (6) (6) (6) . .');
    expect(signs(grid, 'n3')).toBe('(1) (1) (1) (4) . . . . . . . .');
    expect(signs(grid, 'n7')).toBe('(1) (1) (1) (2) (2) (2) (3) (3) (3) (3) (3) .');
  });

  it('reaches further back than the figure', () => {
    const run = runAt(raft, 'playground', 10_000_000);
    const indices = replicaGrid(run).columns.filter(({ node }) => node === undefined);
    const { columns } = logGrid(figureInput(run));
    expect(indices.length).toBeGreaterThan(columns.length);
    expect(indices.slice(-columns.length)).toEqual(columns);
  });

  it('distinguishes committed entries, and shows both leaders during a partition', () => {
    expect(signs(partitioned, 'n1')).toBe('1 1 2 3 (3)');
    expect(signs(partitioned, 'n5')).toBe('1 1 (2) (2) .');
    expect(partitioned.rows.filter(({ detail }) => detail !== undefined)).toMatchObject([
      { label: 'n1', detail: 'leader, term 3' },
      { label: 'n5', detail: 'leader, term 2' },
    ]);
  });

  it('marks entries that differ from the committed one at their index', () => {
    expect(marked(partitioned)).toEqual(['n4 4', 'n5 4']);
  });

  it('shows each leader’s view of its followers', () => {
    const { columns, rows } = partitioned;
    const progress = (row: number) => rows[row]?.cells.slice(5).map((cell) => cell?.text);
    expect(columns.slice(5).map(({ label }) => label)).toEqual([
      'n1’s next',
      'match',
      'n5’s next',
      'match',
    ]);
    expect(progress(1)?.slice(0, 2)).toEqual(['5', '4']);
    expect(progress(3)?.slice(2)).toEqual(['5', '4']);
    expect(progress(4)?.slice(2)).toEqual(['', '']);
  });
});

describe('servers without logs', () => {
  it('are compared by their values, key by key', () => {
    const [first] = multiMaster.scenarios;
    if (first === undefined) throw new Error('There is no scenario.');
    const grid = replicaGrid(runAt(multiMaster, first.id, first.opensAtMicros ?? 1_000_000));
    expect(grid.axis).toBeUndefined();
    expect(grid.columns.length).toBeGreaterThan(0);
    expect(grid.rows).toHaveLength(first.scenario.nodes);
    for (const { cells } of grid.rows) expect(cells).toHaveLength(grid.columns.length);
  });

  it('are marked if they lack a value', () => {
    const grid = replicaGrid(play(multiMaster, '1 ms isolate n3\n10 ms c1 put x=a to n1', 500));
    expect(texts(grid)).toEqual(['a', 'a', '']);
    expect(marked(grid)).toEqual(['n3 x']);
  });

  it('show a locked write at its shard alone, above the write-ahead logs', () => {
    const [values, records] = replicaGrids(
      play(twoPhaseCommit, '1 ms crash n3\n10 ms c1 transaction b=1 c=1 to n1', 80),
    );
    expect(texts(values)).toEqual(['', 'b=1 (locked)', '']);
    expect(values && marked(values)).toEqual([]);
    expect(texts(records)?.[1]).toMatch(/prepare/i);
  });

  it('show the variables of the template, which a crash erases', () => {
    const grid = replicaGrid(runAt(failureDetector, 'crash', 800_000));
    expect(grid.columns.map(({ label }) => label)).toEqual(['missed', 'suspects']);
    expect(grid.rows.map(({ cells }) => cells[1]?.text)).toEqual(['[n3]', '[n3]', '']);
  });
});

it('colours the entries of view 0', () => {
  const { rows } = replicaGrid(play(viewstampedReplication, '10 ms c1 put x=1 to n1', 500));
  expect(rows[0]?.cells[0]).toMatchObject({ shortText: '0', text: 'x=1' });
  expect(cssColour(rows[0]?.cells[0]?.colour)).not.toBe(cssColour('neutral'));
});
