import type { NodeId } from '../data/identifiers.ts';
import type { NodeView } from './world-view.ts';

/** The cluster at the displayed moment. */
export interface TopologyInput {
  readonly servers: readonly Pick<NodeView, 'id' | 'state' | 'status'>[];
  /** The key of the most recent client operation, or else the first that has a slot; null if there is none. */
  readonly latestKey: string | null;
  /** The servers on each side of a partition. */
  readonly sides?: readonly (readonly NodeId[])[];
}

/** A hash ring. Positions count clockwise in tokens: the first token is at 0. */
export interface RingTopology {
  readonly kind: 'ring';
  /** The owner of each token, in clockwise order. */
  readonly tokens: readonly NodeId[];
  /** A highlighted range, such as from a key's hash to its last replica. The label is at `from`. */
  readonly arc: { readonly label: string; readonly from: number; readonly to: number } | null;
}

/** A chain, star or tree. */
export interface GraphTopology {
  readonly kind: 'graph';
  readonly isDirected: boolean;
  readonly edges: readonly (readonly [from: NodeId, to: NodeId])[];
  /** Standby links, drawn dotted. If given, `edges` are emphasised. */
  readonly backupEdges?: GraphTopology['edges'];
  /** Places the servers on a grid with this many columns, unless the scenario positions them. */
  readonly columns?: number;
  /** Roles that depend on the graph, shown above servers that have no other: `Head of x`. */
  readonly roles?: Readonly<Record<NodeId, string>>;
}

/** The logical structure that the stage draws instead of a full mesh. It does not restrict messages. */
export type Topology = RingTopology | GraphTopology;

/** Returns a directed chain through the nodes. */
export const chainTopology = (nodes: readonly NodeId[]): GraphTopology => ({
  kind: 'graph',
  isDirected: true,
  edges: nodes.slice(1).map((to, index) => [nodes[index] ?? to, to]),
});

/** Returns a star from each hub to every other server, or null (a mesh) if there is no hub. */
export const starTopology = (
  { servers }: TopologyInput,
  isHub: (server: TopologyInput['servers'][number]) => boolean,
): GraphTopology | null => {
  const edges = servers
    .filter(isHub)
    .flatMap((hub) =>
      servers.filter((each) => each !== hub).map(({ id }) => [hub.id, id] as const),
    );
  return edges.length === 0 ? null : { kind: 'graph', isDirected: false, edges };
};

/** A message that has arrived or was lost, and that the stage keeps showing as part of a route. */
export interface Hop {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly label: string;
  readonly kind: 'request' | 'reply' | 'lost';
  /** Set if the request arrived, but its receiver can neither answer nor forward it. */
  readonly isDeadEnd?: boolean;
}
