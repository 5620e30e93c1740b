import type { ReplicaComparison } from '../../../check/replicas/comparison.ts';
import type { ReplicaConflict } from '../../../check/replicas/difference.ts';
import { compareReplicasForTags } from '../../../narration/cluster.ts';
import { hasHappened, narratedOutcomesOf } from '../../../narration/index.ts';
import type { DiscardedWritesAtServers } from '../../../narration/results.ts';
import { formatLogPosition } from '../../../narration/text.ts';
import type {
  Diagram,
  Figure,
  FigureBox,
  GraphDiagram,
  GraphVertex,
  GridDiagram,
} from '../../../sim/protocol/figure.ts';
import type { FigureInput } from '../../../sim/protocol/parts/presentation.ts';
import type { Run } from '../../../sim/run/run.ts';

/** How the replicas compare at the moment shown, and the writes that they have just discarded. */
export interface ReplicaDifferenceMarks {
  readonly comparison: ReplicaComparison | null;
  readonly discard: DiscardedWritesAtServers | null;
}

/** A discarded write stays in the figure for this long, or until the next action. */
const DISCARD_SHOWN_MICROS = 1_000_000;

/**
 * Removes from `discard` the log entries whose requests have since succeeded, by a retry at another index. Returns null
 * if no discarded write remains.
 */
const withoutRetried = (
  { eventCount, operations }: Run,
  discard: DiscardedWritesAtServers,
  event: number,
): DiscardedWritesAtServers | null => {
  const writes = discard.writes.filter(({ id, position }) => {
    const request = operations.findLast((each) => each.id === id);
    const replyEvent = request?.outcome === 'ok' ? (request.completedByEvent ?? 0) : 0;
    return position.kind !== 'log' || replyEvent <= event || replyEvent >= eventCount;
  });
  return writes.length > 0 ? { ...discard, writes } : null;
};

/**
 * Returns the annotations for a run's figures. They use the same comparison of replicas as the tags on the stage, so
 * the two agree.
 */
export const replicaMarksOf = (
  run: Run,
  nodes: FigureInput['nodes'],
  isPlaying = false,
): ReplicaDifferenceMarks => {
  const last = narratedOutcomesOf(run).findLast(
    (each) =>
      ['discarded', 'fault', 'repair', 'request'].includes(each.kind) && hasHappened(each, run),
  );
  const isRecent = last !== undefined && run.nowMicros - last.atMicros <= DISCARD_SHOWN_MICROS;
  return {
    comparison: compareReplicasForTags(run, nodes, isPlaying),
    discard:
      isRecent && last.claim?.evidence?.kind === 'discarded'
        ? withoutRetried(run, last.claim.evidence, last.event)
        : null,
  };
};

const STRUCK = { colour: 'caution', style: 'dashed', isStruck: true } as const;

/**
 * Returns a legend that covers discarded writes, or `{}` if no change is needed. Discarded writes are drawn dashed, so
 * the figure's own meaning for a dashed box would be wrong for them.
 */
const legendWithDiscards = (
  { legend }: GridDiagram | GraphDiagram,
  boxes: readonly (FigureBox | null)[],
) => {
  if (legend?.dashed === undefined || !boxes.some((box) => box?.isStruck)) return {};
  const isUsed = boxes.some((box) => box?.style === 'dashed' && !box.isStruck);
  return {
    legend: {
      ...legend,
      dashed: isUsed ? `${legend.dashed}, or discarded if struck out` : 'discarded',
    },
  };
};

/**
 * Returns whether a vertex is one side of a conflict. A dashed vertex never is, because it represents a copy that the
 * server does not have.
 */
const isRival = (
  conflicts: readonly ReplicaConflict[],
  { id, style, text }: GraphVertex,
): boolean =>
  style !== 'dashed' &&
  conflicts.some(({ position, sides }) =>
    sides.some((side) =>
      position.kind === 'versions' ? side.labels.includes(text) : side.id === id,
    ),
  );

/**
 * Returns the first conflict in the log that a grid shows, with its column index, or null if there is none. The column
 * is -1 if the conflict is outside the visible columns.
 */
export const logConflictInGrid = (grid: GridDiagram, comparison: ReplicaComparison | null) => {
  const conflict = comparison?.conflicts.find(
    ({ position }) => position.kind !== 'versions' && position.name === grid.log,
  );
  if (conflict === undefined || !('index' in conflict.position)) return null;
  const { index } = conflict.position;
  return { conflict, column: grid.columns.findIndex(({ label }) => label === `${index}`) };
};

const withStatuses = (grid: GridDiagram, comparison: ReplicaComparison): GridDiagram => {
  const { statuses } = comparison;
  const column = logConflictInGrid(grid, comparison)?.column;
  return {
    ...grid,
    columns: grid.columns.map((each, index) =>
      index === column ? { ...each, callout: 'first conflict' } : each,
    ),
    rows: grid.rows.map((row) => {
      const status =
        row.node === undefined || row.colour === 'bad' ? undefined : statuses.get(row.node);
      if (status === 'conflict') return { ...row, detail: status, colour: 'caution' };
      return status === 'behind' && !row.detail ? { ...row, detail: status } : row;
    }),
  };
};

/** Adds a column after the last one in use, with the discarded writes struck out. */
const withDiscard = (
  grid: GridDiagram,
  { nodes, writes: [first, ...others] }: DiscardedWritesAtServers,
): GridDiagram => {
  if (first === undefined || !grid.rows.some(({ node }) => node && nodes.includes(node)))
    return grid;
  if (first.position.name !== grid.log) return grid;
  const used = 1 + Math.max(...grid.rows.map(({ cells }) => cells.findLastIndex(Boolean)));
  const end = grid.axis === undefined ? grid.columns.length : used;
  const cell = {
    ...STRUCK,
    text: first.label,
    details: others.map(({ label }) => label).slice(0, 2),
  };
  return {
    ...grid,
    ...legendWithDiscards(grid, [cell, ...grid.rows.flatMap(({ cells }) => cells)]),
    columns: [...grid.columns.slice(0, end), { label: '', callout: 'discarded' }],
    rows: grid.rows.map((row) => ({
      ...row,
      cells: [
        ...Array.from({ length: end }, (_, index) => row.cells[index] ?? null),
        row.node !== undefined && nodes.includes(row.node) ? cell : null,
      ],
    })),
  };
};

const markGraph = (
  graph: GraphDiagram,
  { comparison, discard }: ReplicaDifferenceMarks,
): GraphDiagram => {
  const conflicts = comparison?.conflicts ?? [];
  const vertices = graph.vertices.map((vertex) => {
    const isDiscarded = discard?.writes.some(({ entryId, label }) =>
      entryId === null ? label === vertex.text : entryId === vertex.id,
    );
    if (isDiscarded) return { ...vertex, ...STRUCK };
    return isRival(conflicts, vertex) ? { ...vertex, isMarked: true } : vertex;
  });
  const isMarked = graph.vertices.some((vertex) => isRival(conflicts, vertex));
  const marked = {
    ...graph,
    vertices,
    ...(isMarked && { legend: { ...graph.legend, marked: 'in conflict' } }),
  };
  return { ...marked, ...(discard && legendWithDiscards(marked, vertices)) };
};

const hasStruckBox = (diagram: Diagram): boolean =>
  diagram.kind === 'grid'
    ? diagram.rows.some(({ cells }) => cells.some((cell) => cell?.isStruck))
    : diagram.kind === 'graph' && diagram.vertices.some(({ isStruck }) => isStruck);

/** Returns a one-row grid of discarded writes, which goes below a figure that cannot show them itself. */
const discardRow = ({ nodes, writes }: DiscardedWritesAtServers): GridDiagram => ({
  kind: 'grid',
  columns: writes.map(() => ({ label: '' })),
  rows: [
    {
      label: 'discarded',
      colour: 'caution',
      cells: writes.map(({ label }) => ({ ...STRUCK, text: label, nodes })),
    },
  ],
});

/** Marks in a figure which replicas are behind, where a conflict starts, and what has been discarded. */
export const markReplicaDifferences = (figure: Figure, marks: ReplicaDifferenceMarks): Figure => {
  const { comparison, discard } = marks;
  const unseen = figure.diagrams.flatMap((diagram) => {
    const found = diagram.kind === 'grid' ? logConflictInGrid(diagram, comparison) : null;
    return found?.column === -1
      ? `The first conflict is at ${formatLogPosition(found.conflict.position)}.`
      : [];
  });
  const diagrams = figure.diagrams.map((diagram) => {
    if (diagram.kind === 'graph') return markGraph(diagram, marks);
    if (diagram.kind !== 'grid') return diagram;
    const grid = comparison === null ? diagram : withStatuses(diagram, comparison);
    return discard === null ? grid : withDiscard(grid, discard);
  });
  const needsRow = discard !== null && !diagrams.some(hasStruckBox);
  return {
    ...figure,
    notes: [...unseen, ...(figure.notes ?? [])],
    diagrams: needsRow ? [...diagrams, discardRow(discard)] : diagrams,
  };
};
