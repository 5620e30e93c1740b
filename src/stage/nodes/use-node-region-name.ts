import { useSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { regionNameOf } from '../../sim/scenario/regions.ts';

/** Returns the name of a node's region in the run shown, or an empty string. */
export const useNodeRegionName = (id: NodeId): string =>
  useSession(({ run }) => regionNameOf(run?.scenario.regions, id) ?? '');
