import { ReplicaHistory } from '../../check/replicas/replica-history.ts';
import { cachedTopologyLinks } from '../../narration/cluster.ts';
import type { Run } from '../../sim/run/run.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { type EventIndexContext, eventDispatcherOf } from '../history/run-reader.ts';

const begin = ({ protocol, scenario }: EventIndexContext): ReplicaHistory =>
  new ReplicaHistory(protocol, serverIds(scenario), (servers) =>
    cachedTopologyLinks({ protocol, scenario }, servers),
  );

/** Returns the history of replica states, as far as the run has been indexed. */
export const replicaHistoryOf = (run: Run): ReplicaHistory =>
  eventDispatcherOf(run).eventIndex(begin);
