import { compareReplicas, type ReplicaComparison } from '../../../../check/replicas/comparison.ts';
import { nodeHeading } from '../../../../kit/figures/input.ts';
import { alignLogs } from '../../../../kit/figures/log-grid.ts';
import type { FigureBox, GridDiagram } from '../../../../sim/protocol/figure.ts';
import type { FigureInput } from '../../../../sim/protocol/parts/presentation.ts';
import type { Protocol } from '../../../../sim/protocol/protocol.ts';
import { conflictIn } from '../mark-replicas.ts';

const nameOf = ({ text, details = [] }: FigureBox): string => [text, ...details].join(' ');

/** Returns the most frequent box's name. The first wins a tie. */
const mostFrequent = (boxes: readonly FigureBox[]): string | undefined => {
  const names = boxes.map(nameOf);
  const counts = names.map((name) => names.filter((other) => other === name).length);
  return names[counts.indexOf(Math.max(...counts))];
};

/** Marks the cells that differ from the committed one in their column, or else from the most common one. */
const markDifferences = (grid: GridDiagram): GridDiagram => {
  const isKnown = (cell: FigureBox | null | undefined): cell is FigureBox =>
    cell != null && cell.style !== 'tinted';
  const usual = grid.columns.map((_, index) => {
    const boxes = grid.rows.map(({ cells }) => cells[index]).filter(isKnown);
    return mostFrequent(boxes.filter(({ style }) => style === 'filled')) ?? mostFrequent(boxes);
  });
  return {
    ...grid,
    rows: grid.rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell, index) =>
        isKnown(cell) && nameOf(cell) !== usual[index] ? { ...cell, isMarked: true } : cell,
      ),
    })),
    legend: { ...grid.legend, marked: 'differs from the others' },
  };
};

/** Marks the entries of the conflicting logs from the first conflict on. */
const markConflict = (grid: GridDiagram, comparison: ReplicaComparison | null): GridDiagram => {
  const first = conflictIn(grid, comparison)?.column;
  return {
    ...grid,
    rows: grid.rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell, index) =>
        cell &&
        first !== undefined &&
        index >= first &&
        comparison?.standings.get(row.node ?? '') === 'conflict'
          ? { ...cell, isMarked: true }
          : cell,
      ),
    })),
    legend: { ...grid.legend, marked: 'in conflict' },
  };
};

/** Appends each running leader's next and match index for every follower. */
const withProgress = (grid: GridDiagram, { nodes, protocol }: FigureInput): GridDiagram => {
  const added = nodes.flatMap(({ id, state, status }) => {
    const { followers, epoch } = protocol.describeNode(state);
    if (followers === undefined || status === 'down') return [];
    const leader = epoch === null ? id : `${id} (${protocol.epochWord} ${epoch})`;
    const column = (field: 'next' | 'match', label: string, detail: string) => ({
      heading: { label, detail, node: id },
      values: new Map(followers.map((progress) => [progress.follower, progress[field]])),
    });
    const sends = `The next index that ${leader} will send to each follower`;
    const knows = `The highest index that ${leader} knows each follower has replicated`;
    return followers.some(({ next }) => next !== null)
      ? [column('next', `${id}’s next`, sends), column('match', 'match', knows)]
      : [column('match', `${id}’s match`, knows)];
  });
  return {
    ...grid,
    columns: [...grid.columns, ...added.map(({ heading }) => heading)],
    rows: grid.rows.map((row) => ({
      ...row,
      cells: [
        ...row.cells,
        ...added.map(
          ({ values }): FigureBox => ({
            text: `${values.get(row.node ?? '') ?? ''}`,
            style: 'plain',
          }),
        ),
      ],
    })),
  };
};

const textOf = (value: unknown): string => {
  if (Array.isArray(value)) return value.map(textOf).join(' | ');
  return typeof value === 'string' ? value : JSON.stringify(value);
};

/** Reads key-value pairs from a replica that is a list of pairs or an object. */
const pairsOf = (replica: unknown): ReadonlyMap<string, string> => {
  if (Array.isArray(replica)) {
    return new Map(
      replica.map((item: unknown, index) =>
        Array.isArray(item) ? [textOf(item[0]), textOf(item[1])] : [`${index + 1}`, textOf(item)],
      ),
    );
  }
  if (typeof replica === 'object' && replica !== null) {
    return new Map(Object.entries(replica).map(([key, value]) => [key, textOf(value)]));
  }
  return new Map();
};

const valueGrid = (input: FigureInput): GridDiagram => {
  const servers = input.nodes.map(({ id, state }) => {
    const { columns, replica } = input.protocol.describeNode(state);
    return { id, pairs: pairsOf(columns ?? replica) };
  });
  const keys = [...new Set(servers.flatMap(({ pairs }) => [...pairs.keys()]))].sort();
  return {
    kind: 'grid',
    columns: keys.map((label) => ({ label })),
    rows: servers.map(({ id, pairs }) => ({
      ...nodeHeading(input, id),
      cells: keys.map((key) => ({
        text: pairs.get(key) ?? '',
        style: pairs.has(key) ? 'outlined' : 'dashed',
      })),
    })),
    legend: { dashed: 'nothing' },
  };
};

/** Returns the log figure's grid at full length with the leaders' progress or, without logs, the values by key. */
export const replicaGrid = (
  input: FigureInput,
  { logs: kind, ...protocol }: Pick<Protocol, 'logs' | 'replicaData' | 'replicaMembers'> = {},
): GridDiagram => {
  const logs = alignLogs(input, 'whole', ({ epoch }) => ({ shortText: `${epoch}` }));
  if (logs.columns.length === 0) return markDifferences(valueGrid(input));
  const rows = logs.rows.map((row) =>
    typeof row.colour === 'object' && 'epoch' in row.colour
      ? { ...row, detail: `${row.detail}, ${input.protocol.epochWord} ${row.colour.epoch}` }
      : row,
  );
  const grid = { ...logs, rows, legend: { ...logs.legend, tinted: 'too old to be shown' } };
  if (protocol.replicaData !== undefined)
    return withProgress(markConflict(grid, compareReplicas(protocol, input.nodes)), input);
  return withProgress(kind === 'own' ? grid : markDifferences(grid), input);
};
