import type { ClusterView } from '../../sim/protocol/phases.ts';

/** Whether the network is lossy, and nobody has acted since it became so with the run's first action. */
export const hasOnlyLostMessages = <Server>({
  actedAtMicros,
  firstActedAtMicros,
  running,
  servers,
  world,
}: ClusterView<Server>): boolean =>
  world.degradation?.loss !== undefined &&
  actedAtMicros === firstActedAtMicros &&
  running.length === servers.length &&
  world.cutLinks().length === 0;
