import { clusterMembersOf } from '../../narration/cluster.ts';
import type { Run } from '../../sim/run/run.ts';
import {
  parseServerNumbers,
  partitionNodes,
  withAdjacentClients,
} from '../network/create-partition.ts';
import { pageSession } from '../store.ts';

/** Partitions the typed servers, such as "4 5", from the rest. */
const partitionTyped = (run: Run, typed: string): void => {
  const { servers } = clusterMembersOf(run.world);
  const side = parseServerNumbers(typed, servers);
  if (side.length === 0 || side.length === servers.length) {
    pageSession.announce('Type the numbers of the servers on one side first, such as 4 5.');
    return;
  }
  pageSession.setSlicing(false);
  partitionNodes(withAdjacentClients(new Set(side), pageSession), pageSession);
};

/**
 * Gives a key to the partition tool, if that is open: digits choose one side's servers, and Enter applies the
 * partition. Returns whether the tool took the key.
 */
export const sendKeyToPartitionTool = (key: string): boolean => {
  const { run, slicing, sideTyped: typed } = pageSession.store.getState();
  if (!slicing || run === null) return false;
  if (/^[\d,]$/.test(key)) pageSession.typeSide(typed + key);
  else if (key === 'Space') pageSession.typeSide(`${typed} `);
  else if (key === 'Backspace') pageSession.typeSide(typed.slice(0, -1));
  else if (key === 'Enter') partitionTyped(run, typed);
  else return false;
  return true;
};
