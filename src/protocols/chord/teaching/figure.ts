import {
  effectsByKind,
  type Figure,
  type FigureInput,
  type Figures,
  type GridDiagram,
  type RingDiagram,
  recentEvents,
} from '../../../kit/internal.ts';
import { fingerStart, type Identifier, idealPointers } from '../algorithm/identifiers.ts';
import { chordNode } from '../algorithm/node.ts';
import { fingerTable, type Server } from '../algorithm/state.ts';
import { formatRing } from '../properties/properties.ts';
import { isMember, shapeOf } from '../properties/ring.ts';

/** A server, and whether it is a running member. */
type Shown = Server & { readonly isDown: boolean; readonly isLive: boolean };

/** The latest client lookup: the nodes that it has reached, and its answer once it has one. */
interface Trail {
  readonly key: Identifier;
  readonly path: readonly Identifier[];
  readonly owner: Identifier | null;
}

/** The notes after which the successors matter more than the last lookup. */
const POINTER_CHANGES = ['joined', 'adopt-successor', 'adopt-predecessor', 'drop-successor'];

/** A grid shows no more columns than this. */
const MAX_COLUMNS = 16;

/** Returns the latest client lookup, and whether it is more recent than any change of the ring. */
const followLookup = (input: FigureInput): { trail: Trail | null; isLatest: boolean } => {
  let trail: Trail | null = null;
  let isLatest = input.nodes.every(({ state }) => isMember(chordNode.of(state)));
  for (const { effects } of recentEvents(input))
    for (const { id, data = {} } of effectsByKind(effects).notes) {
      if (POINTER_CHANGES.includes(id ?? '')) isLatest = false;
      if (!data['isForClient']) continue;
      const [key, peer] = [Number(data['key']), Number(data['peer'])];
      const path = String(data['path']).split(',').map(Number);
      trail =
        id === 'answer' ? { key, path, owner: peer } : { key, path: [...path, peer], owner: null };
      isLatest = true;
    }
  return { trail, isLatest };
};

const pointOf = ({
  identifier,
  isDown,
  isLive,
  role,
  self,
  successors,
}: Shown): RingDiagram['points'][number] => {
  const fault = isDown ? ' down' : role === 'member' && successors.length === 0 ? ' stuck' : '';
  return {
    position: identifier,
    text: `${identifier}`,
    caption: self.id + fault,
    nodes: [self.id],
    style: isLive ? 'outlined' : 'dashed',
    colour: fault ? 'bad' : 'neutral',
  };
};

const fingerGrid = (server: Server): GridDiagram => {
  const { identifier, self } = server;
  const fingers = fingerTable(server);
  return {
    kind: 'grid',
    columns: fingers.map((_, index) => ({ label: `+${1 << index}` })),
    rows: [
      {
        label: 'start',
        cells: fingers.map((_, index) => ({
          text: `${fingerStart(identifier, index, self.parameters.bits)}`,
          style: 'plain',
        })),
      },
      {
        label: 'finger',
        cells: fingers.map((finger) =>
          finger === null ? { text: '?', style: 'dashed' } : { text: `${finger}` },
        ),
      },
    ],
  };
};

const lookupFigure = (
  servers: readonly Shown[],
  first: Shown,
  trail: Trail | null,
  chosen: number | undefined,
): Figure => {
  const { addresses, self } = first;
  const { key = null, owner = null, path = [] } = trail ?? {};
  // The table shown is the one that chose the latest hop.
  const router = servers[addresses.indexOf(path.at(owner === null ? -2 : -1) ?? -1)];
  const shown = servers[(chosen ?? 0) - 1] ?? router ?? first;
  const arrowOf = (from: Identifier, to: Identifier, name: string) => ({
    from: addresses.indexOf(from),
    to: addresses.indexOf(to),
    name,
  });
  const fingers = self.parameters.fingers ? fingerTable(shown) : shown.successors.slice(0, 1);
  const ring: RingDiagram = {
    kind: 'ring',
    size: 1 << self.parameters.bits,
    points: [
      ...servers.map((server) => ({
        ...pointOf(server),
        ...(server === shown && ({ style: 'filled' } as const)),
        ...(server.identifier === owner && ({ style: 'filled', colour: 'good' } as const)),
      })),
      ...(key === null || addresses.includes(key)
        ? []
        : [
            {
              position: key,
              text: `${key}`,
              caption: 'key',
              style: 'tinted',
              colour: 'accent',
            } as const,
          ]),
    ],
    arrows: [
      ...[...new Set(fingers)].flatMap((finger) =>
        finger === null
          ? []
          : { ...arrowOf(shown.identifier, finger, 'finger'), colour: 'neutral' as const },
      ),
      ...path.slice(1).map((to, index) => ({
        ...arrowOf(path[index] ?? to, to, `hop ${index + 1}`),
        colour: 'accent' as const,
        isStrong: true,
      })),
    ],
  };
  const result = owner === null ? '' : `, whose successor is ${owner}`;
  return {
    id: 'lookup',
    title: 'Lookup',
    subtitle: `m = ${self.parameters.bits}${self.parameters.fingers ? `, fingers of node ${shown.identifier}` : ''}`,
    diagrams: self.parameters.fingers ? [ring, fingerGrid(shown)] : [ring],
    notes: key === null ? [] : [`Key ${key}: ${path.join(' → ')}${result}.`],
    controls: [
      {
        name: 'server',
        label: 'Fingers of server',
        minimum: 1,
        maximum: servers.length,
        value: servers.indexOf(shown) + 1,
      },
    ],
  };
};

const successorFigure = (servers: readonly Shown[], { addresses, self }: Shown): Figure => {
  const { bits, successors: length } = self.parameters;
  const members = servers
    .filter(({ isLive }) => isLive)
    .toSorted((a, b) => a.identifier - b.identifier);
  const live = members.map(({ identifier }) => identifier);
  const pointersOf = ({ predecessor, successors }: Pick<Server, 'predecessor' | 'successors'>) => [
    predecessor,
    ...successors,
  ];
  const columns = members.slice(0, MAX_COLUMNS);
  const rows = ['pred.', ...Array.from({ length }, (_, index) => `succ. ${index + 1}`)];
  const { rings } = shapeOf(new Map(members.map((each) => [each.identifier, each.successors])));
  return {
    id: 'successors',
    title: 'Successors',
    subtitle: `r = ${length}`,
    diagrams: [
      {
        kind: 'ring',
        size: 1 << bits,
        points: servers.map(pointOf),
        arrows: members.flatMap(({ identifier, successors }) =>
          successors.slice(0, 2).map((to, index) => ({
            from: addresses.indexOf(identifier),
            to: addresses.indexOf(to),
            name: `successor ${index + 1}`,
            colour: live.includes(to) ? (index === 0 ? 'accent' : 'neutral') : 'bad',
            isStrong: index === 0,
          })),
        ),
      },
      {
        kind: 'grid',
        columns: columns.map((each) => ({ label: `${each.identifier}`, node: each.self.id })),
        rows: rows.map((label, row) => ({
          label,
          cells: columns.map((member) => {
            const pointer = pointersOf(member)[row];
            const text = `${pointer ?? '–'}`;
            return pointer === pointersOf(idealPointers(live, member.identifier, length))[row]
              ? { text }
              : { text, style: 'tinted', colour: 'caution' };
          }),
        })),
        legend: { tinted: 'out of date' },
      },
    ],
    notes:
      rings.length === 0
        ? ['There is no ring.']
        : rings.map((ring) => `Ring: ${formatRing(ring)}.`),
  };
};

/** The identifier circle with one node's fingers and the latest lookup, and with every node's successors. */
export const figures: Figures = (input) => {
  const servers = input.nodes.map(({ state, status }): Shown => {
    const server = chordNode.of(state);
    return { ...server, isDown: status === 'down', isLive: status !== 'down' && isMember(server) };
  });
  const [first] = servers;
  if (first === undefined) return [];
  const { trail, isLatest } = followLookup(input);
  const hasFailure = trail === null && servers.some(({ isDown }) => isDown);
  return [
    lookupFigure(servers, first, trail, input.settings['server']),
    { ...successorFigure(servers, first), isPreferred: !isLatest || hasFailure },
  ];
};
