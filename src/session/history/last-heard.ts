import { describeLastHeard, LastHeardLog, type PeerSilence } from '../../narration/local.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { eventDispatcherOf, isSeekingFar } from './run-reader.ts';

const EVENTS_PER_CALL = 20_000;

const createLog = (): LastHeardLog => new LastHeardLog();

/**
 * Returns when a node last heard from some peers. Null if no peer is silent, or if a long run's events have not been
 * indexed yet.
 */
export const lastHeardOf = (run: Run, id: NodeId, peers: readonly NodeId[]): PeerSilence | null => {
  if (peers.length === 0 || isSeekingFar(run)) return null;
  const log = eventDispatcherOf(run).observe(createLog, 0, EVENTS_PER_CALL);
  return log && describeLastHeard(run, log, id, peers);
};
