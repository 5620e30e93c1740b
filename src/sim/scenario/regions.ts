import type { NodeId } from '../data/identifiers.ts';
import type { MicrosRange } from '../data/time.ts';

/** Groups of nodes and the latencies between them. */
export interface Regions {
  /** Each region's name (lower-case letters and digits) and nodes. */
  readonly names: readonly { readonly name: string; readonly nodes: readonly NodeId[] }[];
  readonly latencyMicros: readonly (readonly MicrosRange[])[];
  /** Set if every node has a region, and a client first asks the nearest server that can serve its request. */
  readonly placed?: true;
}

/** Whether a scenario's nodes are placed in the world's regions, so that its clients choose the nearest server. */
export const isPlaced = ({ regions }: { readonly regions?: Regions | undefined }): boolean =>
  regions?.placed === true;

/** Returns the index of a node's region, or -1. In a placed cluster, unlisted nodes take the regions in turn. */
export const regionIndexOf = ({ names, placed }: Regions, id: NodeId): number => {
  const index = names.findIndex(({ nodes }) => nodes.includes(id));
  return index < 0 && placed ? (Number(id.slice(1)) - 1) % names.length : index;
};

/** Formats the ID of one of the world's regions: `Virginia`. */
export const formatRegion = (id: string): string =>
  id === 'saopaulo' ? 'São Paulo' : id.charAt(0).toUpperCase() + id.slice(1);

/** Returns the name to show for a node's region, if it has one. */
export const regionNameOf = (regions: Regions | undefined, id: NodeId): string | undefined => {
  const name = regions?.names[regionIndexOf(regions, id)]?.name;
  return name !== undefined && regions?.placed ? formatRegion(name) : name;
};

/** Returns the latency between two nodes' regions, or undefined if either has no region. */
export const latencyByRegion = (
  regions: Regions,
  from: NodeId,
  to: NodeId,
): MicrosRange | undefined =>
  regions.latencyMicros[regionIndexOf(regions, from)]?.[regionIndexOf(regions, to)];
