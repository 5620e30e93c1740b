import type { Scenario } from './scenario.ts';

/** The revision of the engine from which each behaviour applies. A stored run of an earlier one goes without it. */
const SINCE_REVISION = {
  /** A message to a paused node takes its full latency. */
  travelsToPausedNode: 2,
  /** A duplicate never gets the ID of a copy that waits at a paused node. */
  countsWaitingCopies: 2,
  /** A message does not wait behind one that was destroyed. */
  closesGaps: 2,
  /** A placed client skips exactly the servers that are down or cut off, also after a redirect. */
  skipsUnreachableServers: 2,
} as const;

/** Whether the engine runs a scenario with a behaviour. A scenario that states no revision has them all. */
export const isSwitchedOn = (
  { engineRevision }: Pick<Scenario, 'engineRevision'>,
  behaviour: keyof typeof SINCE_REVISION,
): boolean => engineRevision === undefined || engineRevision >= SINCE_REVISION[behaviour];
