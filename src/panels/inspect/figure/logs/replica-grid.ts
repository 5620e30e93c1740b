import { compareReplicas, type ReplicaComparison } from '../../../../check/replicas/comparison.ts';
import { SNAPSHOT } from '../../../../kit/copies/holdings.ts';
import { figureInput, nodeHeading } from '../../../../kit/figures/input.ts';
import {
  copiesOutsideLogsOf,
  lastLogEntries,
  serverLogsOf,
  stateOnDisk,
  storedCopiesOf,
} from '../../../../narration/cluster.ts';
import type { Copy, HeldLog } from '../../../../sim/protocol/copies.ts';
import type { FigureBox, FigureHeading, GridDiagram } from '../../../../sim/protocol/figure.ts';
import type { FigureInput } from '../../../../sim/protocol/parts/presentation.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { logConflictInGrid } from '../mark-replicas.ts';

const nameOf = ({ text, shortText, details = [] }: FigureBox): string =>
  [text, shortText, ...details].join(' ');

/** Returns the most frequent box's name. The first wins a tie. */
const mostFrequent = (boxes: readonly FigureBox[]): string | undefined => {
  const names = boxes.map(nameOf);
  const counts = names.map((name) => names.filter((other) => other === name).length);
  return names[counts.indexOf(Math.max(...counts))];
};

/** Marks the cells that differ from the committed one in their column, or else from the most common one. */
const markDifferences = (grid: GridDiagram): GridDiagram => {
  const isKnown = (cell: FigureBox | null | undefined): cell is FigureBox =>
    cell != null && cell.style !== 'tinted' && cell.style !== 'plain';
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
  const first = logConflictInGrid(grid, comparison)?.column;
  return {
    ...grid,
    rows: grid.rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell, index) =>
        cell &&
        first !== undefined &&
        index >= first &&
        comparison?.statuses.get(row.node ?? '') === 'conflict'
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

/** One server's row in every table. */
interface Server {
  readonly heading: FigureHeading;
  readonly logs: readonly HeldLog[];
  readonly values: ReadonlyMap<string, readonly Copy[]>;
  /**
   * Returns whether this server is expected to store its own version of `copy`, which another server stores. If so, its
   * empty cell is drawn as missing.
   */
  readonly shares: (copy: Copy) => boolean;
}

/**
 * Returns the table row of each server. For a crashed server, the row shows only what is on its disk, as the stage
 * does.
 */
const serversOf = (run: Run, input: FigureInput): readonly Server[] =>
  input.nodes.map(({ id, state: last, status }) => {
    const { protocol } = run;
    const state = status === 'down' ? stateOnDisk(run, id) : last;
    const heading = nodeHeading(input, id);
    const { colour, detail } = heading;
    return {
      heading:
        typeof colour === 'object' && 'epoch' in colour
          ? { ...heading, detail: `${detail}, ${protocol.epochWord} ${colour.epoch}` }
          : heading,
      logs: state ? serverLogsOf(protocol, state) : [],
      values: state ? copiesOutsideLogsOf(protocol, state) : new Map(),
      shares: ({ isVariable, place }) =>
        place.kind === 'key'
          ? storedCopiesOf(protocol, last).ownsKey?.(place.key) === true
          : !isVariable,
    };
  });

const entryBox = (log: HeldLog | undefined, index: number): FigureBox | null => {
  if (log === undefined || index > log.length) return null;
  const copy = log.copyAt(index);
  if (copy === undefined || copy.id === SNAPSHOT) return { text: '…', style: 'tinted' };
  const { colour, epoch, label, longLabel = label, state } = copy;
  return {
    text: longLabel,
    ...(epoch !== undefined && { shortText: `${epoch}` }),
    colour,
    style: state === 'applied' ? 'filled' : 'outlined',
  };
};

/**
 * Returns a grid that aligns, by index, the servers' logs that have the given name. Every server's last entries get
 * columns, however far behind that server is.
 */
const entryGrid = (servers: readonly Server[], name: string): GridDiagram => {
  const logs = servers.map((server) => server.logs.find((log) => (log.name ?? '') === name));
  const indices = [
    ...new Set(
      logs.flatMap((log) => [...lastLogEntries(log).map(({ index }) => index), log?.length ?? 0]),
    ),
  ]
    .filter((index) => index > 0)
    .sort((a, b) => a - b);
  return {
    kind: 'grid',
    axis: 'index',
    log: name,
    columns: indices.map((index) => ({ label: `${index}` })),
    rows: servers.map(({ heading }, row) => ({
      ...heading,
      cells: indices.map((index) => entryBox(logs[row], index)),
    })),
    legend: {
      filled: 'committed',
      outlined: 'not known to be committed',
      tinted: 'compacted or not known',
    },
  };
};

const valueText = ({ isVariable, label, note, place, state, value }: Copy): string => {
  if (isVariable) return label;
  // Show a pending operation's label instead of its value, because that value need not become the key's next one.
  if (state !== 'applied') return `${label} (${note ?? state})`;
  return place.kind === 'key' ? value || label : label;
};

const valueBox = (copies: readonly Copy[]): FigureBox => {
  const text = copies.map(valueText).sort().join(' | ');
  const data = copies.filter(({ isVariable }) => !isVariable);
  if (data.length === 0) return { text, style: 'plain' };
  return {
    text,
    details: data.flatMap(({ version }) => version ?? []).sort(),
    colour: (data.length === 1 && data[0]?.colour) || 'neutral',
    style: data.every(({ state }) => state === 'applied') ? 'filled' : 'outlined',
  };
};

const valueGrid = (servers: readonly Server[]): GridDiagram => {
  const samples = [...new Map(servers.flatMap(({ values }) => [...values]))].sort(([a], [b]) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
  return {
    kind: 'grid',
    columns: samples.map(([label]) => ({ label })),
    rows: servers.map(({ heading, shares, values }) => ({
      ...heading,
      cells: samples.map(([name, sample]): FigureBox => {
        const copies = values.get(name);
        return copies
          ? valueBox(copies)
          : { text: '', style: sample.some(shares) ? 'dashed' : 'plain' };
      }),
    })),
    legend: { dashed: 'nothing' },
  };
};

/**
 * Returns tables of the data that the servers store: one for each log, by index and with the leaders' replication
 * progress, and one of the values, by key or slot.
 */
export const replicaGrids = (run: Run): readonly GridDiagram[] => {
  const { protocol } = run;
  const input = figureInput(run);
  const servers = serversOf(run, input);
  const isOwn = protocol.logs === 'own';
  const mark = (grid: GridDiagram): GridDiagram => {
    if (protocol.replicaData) return markConflict(grid, compareReplicas(protocol, input.nodes));
    return isOwn ? grid : markDifferences(grid);
  };
  const names = new Set(
    servers.flatMap(({ logs }) =>
      logs.flatMap(({ length, name = '' }) => (length > 0 ? name : [])),
    ),
  );
  const logs = [...names].map((name) => withProgress(mark(entryGrid(servers, name)), input));
  const values = markDifferences(valueGrid(servers));
  if (values.columns.length === 0 && logs.length > 0) return logs;
  return isOwn ? [values, ...logs] : [...logs, values];
};
