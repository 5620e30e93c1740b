/* Reduces the engine's objects to their documented members, so that the sandbox can ask the page only for those. */
import type { ClusterView, EmittedNote } from '../../sim/protocol/phases.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import { withPlainNote } from './plain-note.ts';

const hasMethod = (value: object, name: string): boolean =>
  typeof Reflect.get(value, name) === 'function';

const worldOf = (world: WorldView): Partial<WorldView> => ({
  nowMicros: world.nowMicros,
  eventCount: world.eventCount,
  nodeIds: world.nodeIds,
  isHolding: world.isHolding,
  degradation: world.degradation,
  badNetwork: world.badNetwork,
  node: (id) => world.node(id),
  messages: () => world.messages(),
  message: (id) => world.message(id),
  isCut: (from, to) => world.isCut(from, to),
  cutLinks: () => world.cutLinks(),
  linkSettings: (from, to) => world.linkSettings(from, to),
  nextEventMicros: () => world.nextEventMicros(),
  fingerprint: () => world.fingerprint(),
});

const clusterOf = (cluster: ClusterView): ClusterView => {
  const { actedAtMicros, firstActedAtMicros, recurring, requests, running, servers, world } =
    cluster;
  return {
    world,
    servers,
    running,
    requests,
    recurring,
    firstActedAtMicros,
    actedAtMicros,
    history: () => cluster.history?.() ?? [],
    events: () => [...(cluster.events?.() ?? [])],
    where: Object.assign(() => [], { where: running }),
    reachableFrom: (id) => cluster.reachableFrom(id),
    notes: (...ids) => cluster.notes(...ids),
  };
};

/** The page adds the whole event to a note, which is large and no part of the API. */
const isRecordedNote = (value: object): value is EmittedNote & { readonly record: unknown } =>
  'record' in value && 'server' in value && 'atMicros' in value;

/** Returns the data to send in an object's place. */
export const simplify = (value: object): object => {
  if (hasMethod(value, 'reachableFrom')) return clusterOf(value as ClusterView);
  if (hasMethod(value, 'cutLinks')) return worldOf(value as WorldView);
  return isRecordedNote(value) ? { ...value, record: undefined } : withPlainNote(value);
};
