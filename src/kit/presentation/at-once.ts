import type { PhaseStep } from '../../sim/protocol/phases.ts';
import { hasSlowDisk } from '../../sim/protocol/slow-disks.ts';

/** Says when a server answers that waits for no other server. It still waits for its own disk. */
export const formatAtOnce = ({ cluster, node }: Pick<PhaseStep, 'cluster' | 'node'>): string =>
  hasSlowDisk(cluster.world.node(node)) ? 'once it is on disk' : 'at once';
