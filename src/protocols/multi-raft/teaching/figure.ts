import {
  type FigureBox,
  type FigureInput,
  type Figures,
  formatPreview,
  type GridDiagram,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { multiRaftNode } from '../algorithm/multi-raft.ts';
import {
  byStart,
  contains,
  findRoute,
  formatRange,
  type KeyRange,
  positionOf,
} from '../algorithm/ranges.ts';
import {
  type Entry,
  formatProposal,
  type Message,
  type Server,
  type Shard,
} from '../algorithm/state.ts';
import { colourKey } from './explain.ts';

const LOG_COLUMNS = 5;

/** The most advanced replica of a group. */
interface Group extends Shard {
  readonly server: Server;
}

const groupsOf = ({ nodes }: FigureInput): readonly Group[] => {
  const replicas = nodes.flatMap(({ state }) => {
    const server = multiRaftNode.of(state);
    return [...server.shards.values()].map((shard) => ({ ...shard, server }));
  });
  const logLength = ({ range, server }: Group): number =>
    server.rafts.get(range.group)?.log.length ?? 0;
  replicas.sort((a, b) => a.applied - b.applied || logLength(a) - logLength(b));
  return [...new Map(replicas.map((each) => [each.range.group, each])).values()].sort(byStart);
};

const headingOf = ({ range }: Group) => ({ label: range.group, detail: formatRange(range) });

/** Returns a grid of groups by servers. */
const serverGrid = (
  { nodes }: FigureInput,
  groups: readonly Group[],
  cellOf: (range: KeyRange, server: Server, isDown: boolean) => FigureBox | null,
): GridDiagram => ({
  kind: 'grid',
  columns: nodes.map(({ id }) => ({ label: id, node: id })),
  rows: groups.map((group) => ({
    ...headingOf(group),
    cells: nodes.map(({ state, status }) =>
      cellOf(group.range, multiRaftNode.of(state), status === 'down'),
    ),
  })),
});

/** Whether a majority of a group is in a later term. */
const isStale = ({ nodes }: FigureInput, group: string, term: number): boolean => {
  const terms = nodes.flatMap(
    ({ state }) => multiRaftNode.of(state).rafts.get(group)?.currentTerm ?? [],
  );
  return terms.filter((each) => each > term).length > terms.length / 2;
};

const replicaCell = (
  input: FigureInput,
  { group }: KeyRange,
  { rafts }: Server,
  isDown: boolean,
): FigureBox | null => {
  const raft = rafts.get(group);
  if (raft === undefined) return null;
  if (isDown) return { text: 'down', style: 'dashed', colour: 'bad' };
  const details = [`term ${raft.currentTerm}`];
  if (raft.role === 'leader' && isStale(input, group, raft.currentTerm))
    return {
      text: 'stale leader',
      shortText: 'stale',
      details,
      style: 'tinted',
      colour: 'caution',
    };
  return {
    text: raft.role,
    details,
    shortText: raft.role.charAt(0).toUpperCase(),
    colour: { value: colourKey(group) },
    style: raft.role === 'leader' ? 'filled' : 'outlined',
  };
};

const routeCell = (
  { group, start }: KeyRange,
  { routes }: Server,
  isDown: boolean,
): FigureBox | null => {
  if (isDown) return null;
  const { leader, range } = findRoute(routes, start);
  const isCurrent = range.group === group;
  return {
    text: range.group,
    details: [`at ${leader}`],
    colour: isCurrent ? { value: colourKey(group) } : 'bad',
    style: isCurrent ? 'tinted' : 'dashed',
  };
};

const loadGrid = (groups: readonly Group[]): GridDiagram => {
  const highest = Math.max(1, ...groups.map(({ load }) => load));
  return {
    kind: 'grid',
    columns: [{ label: 'keys' }, { label: 'requests' }],
    rows: groups.map(({ load, range: { group }, store }) => ({
      label: group,
      cells: [
        { text: formatPreview([...store.values.keys()].sort(), 8) || 'none', style: 'plain' },
        { text: `${load}`, fraction: load / highest, colour: { value: colourKey(group) } },
      ],
    })),
  };
};

const logsGrid = (groups: readonly Group[]): GridDiagram => ({
  kind: 'grid',
  columns: Array.from({ length: LOG_COLUMNS }, (_, column) => ({
    label: column === LOG_COLUMNS - 1 ? 'last' : `last − ${LOG_COLUMNS - 1 - column}`,
  })),
  legend: { filled: 'applied', outlined: 'logged' },
  rows: groups.map((group) => {
    const { applied, range, server } = group;
    const log = server.rafts.get(range.group)?.log;
    const first = (log?.length ?? 0) - LOG_COLUMNS;
    const cells = Array.from({ length: LOG_COLUMNS }, (_, column): FigureBox | null => {
      const index = first + column + 1;
      const entry: Entry | undefined = log?.at(index - 1);
      return entry === undefined
        ? null
        : {
            text: formatProposal(entry.proposal),
            details: [`index ${index}`],
            colour: {
              value: entry.proposal ? formatProposal(entry.proposal) : colourKey(range.group),
            },
            style: index <= applied ? 'filled' : 'outlined',
          };
    });
    return { ...headingOf(group), cells };
  }),
});

const isSplitPending = ({ applied, range, server }: Group): boolean =>
  server.rafts
    .get(range.group)
    ?.log.slice(applied)
    .some(({ proposal }: Entry) => proposal?.operation.kind === 'split') ?? false;

const usesStaleRoute = ({ forwarded, self }: Server, groups: readonly Group[]): boolean =>
  [...forwarded.values()].some(({ proposal, route }) =>
    groups.some(
      ({ range }) =>
        range.group === route.range.group &&
        !contains(range, positionOf(self.parameters, proposal.operation.key)),
    ),
  );

/** The placement and load of the ranges, each server's routing cache, and each group's log. */
export const figures: Figures = (input) => {
  const groups = groupsOf(input);
  const unit = groups[0]?.server.self.parameters.partitioning === 'hash' ? 'hash' : 'key';
  return [
    {
      id: 'ranges',
      title: 'Ranges',
      subtitle: `by ${unit}`,
      diagrams: [
        serverGrid(input, groups, (...cell) => replicaCell(input, ...cell)),
        loadGrid(groups),
      ],
    },
    {
      id: 'routes',
      title: 'Routes',
      subtitle: 'each server’s cache',
      diagrams: [
        {
          ...serverGrid(input, groups, routeCell),
          legend: { tinted: 'current group', dashed: 'stale' },
        },
      ],
      isPreferred: input.nodes.some(
        ({ state, status }) => status === 'up' && usesStaleRoute(multiRaftNode.of(state), groups),
      ),
    },
    {
      id: 'logs',
      title: 'Logs',
      showsLogs: true,
      diagrams: [logsGrid(groups)],
      isPreferred: groups.some(isSplitPending),
    },
    {
      id: 'messages',
      title: 'Messages',
      diagrams: [
        sequenceDiagram<Message>(input, {
          phases: {
            raft: ({ message }) =>
              message.type.startsWith('requestVote') ? 'election' : 'replication',
          },
        }),
      ],
    },
  ];
};
