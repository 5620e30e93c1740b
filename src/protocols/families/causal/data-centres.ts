import type { MonitorSetup, NodeId } from '../../../kit/internal.ts';
import type { WriteVersion } from './store.ts';
import { indexOfServer, serverAtIndex } from './vectors.ts';

/** Servers divided in order, and as evenly as possible, among data centres numbered from 0. */
export interface Layout {
  readonly servers: number;
  readonly centres: number;
}

/** Returns the layout given by the parameter `dataCentres`, from a monitor's setup or a server's identity. */
export const layoutOf = (
  run: Pick<MonitorSetup, 'parameters'> & { readonly initialServers?: number } & (
      | Pick<MonitorSetup, 'nodes'>
      | { readonly peers: readonly NodeId[] }
    ),
): Layout => {
  const servers = run.initialServers ?? ('nodes' in run ? run.nodes.length : run.peers.length + 1);
  return { servers, centres: Math.min(servers, Number(run.parameters['dataCentres'] ?? 1)) };
};

/** Returns a server's data centre. */
export const centreOf = ({ centres, servers }: Layout, id: NodeId): number =>
  Math.floor((indexOfServer(id) * centres) / servers);

/** Hashes a key to one of `count` slots by its character sum, so x, y and z get consecutive slots. */
const slotOfKey = (key: string, count: number): number =>
  [...key].reduce((sum, character) => sum + character.charCodeAt(0), 0) % count;

/** Returns up to `copies` consecutive servers on a data centre's ring, starting at the key's slot. */
export const ringReplicas = (
  { centres, servers }: Layout,
  centre: number,
  key: string,
  copies: number,
): readonly [NodeId, ...NodeId[]] => {
  const first = Math.ceil((centre * servers) / centres);
  const size = Math.ceil(((centre + 1) * servers) / centres) - first;
  const slot = slotOfKey(key, size);
  const replicas: [NodeId, ...NodeId[]] = [serverAtIndex(first + slot)];
  for (let step = 1; step < Math.min(copies, size); step++)
    replicas.push(serverAtIndex(first + ((slot + step) % size)));
  return replicas;
};

/** Returns the replicas of a key in all data centres. */
export const globalReplicas = (layout: Layout, key: string, copies: number): readonly NodeId[] => {
  const replicas: NodeId[] = [];
  for (let centre = 0; centre < layout.centres; centre++)
    replicas.push(...ringReplicas(layout, centre, key, copies));
  return replicas;
};

/** Formats a data centre: `DC1`. */
export const formatCentre = (centre: number): string => `DC${centre + 1}`;

/** Names the sequence of writes that one server makes to one key. Replicas apply each such stream in order. */
export const streamOf = ({ key, origin }: WriteVersion): string => `${origin} ${key}`;

/** Returns whether version `a` is `b` or a later write in the same stream. */
export const coversVersion = (a: WriteVersion, b: WriteVersion): boolean =>
  a.key === b.key && a.origin === b.origin && a.time >= b.time;

/** Returns the version of a write, without its value. */
export const versionOf = ({ key, origin, time }: WriteVersion): WriteVersion => ({
  key,
  origin,
  time,
});

/** Formats a version: `photo@3`. */
export const formatVersion = ({ key, time }: WriteVersion): string => `${key}@${time}`;
