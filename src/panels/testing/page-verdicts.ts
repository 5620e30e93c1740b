import { convergenceOf } from '../../check/replicas/run-convergence.ts';
import { eventDispatcherOf } from '../../session/history/run-reader.ts';
import { IncrementalHistoryChecker } from '../../session/verdicts/history-judge.ts';
import { OperationUpdateTracker } from '../../session/verdicts/increments.ts';
import { replicaHistoryOf } from '../../session/verdicts/replicas-of.ts';
import { withDurabilityVerdict } from '../../session/verdicts/with-durability.ts';
import type { Run } from '../../sim/run/run.ts';
import { type ShownVerdict, verdictsOf } from '../inspect/verdicts/verdicts.ts';

/** Returns the verdicts that the page shows once its worker has answered. */
export const pageVerdictsOf = (run: Run): readonly ShownVerdict[] => {
  const worker = new IncrementalHistoryChecker();
  const update = new OperationUpdateTracker(1).next(run.operations);
  if (update !== null) worker.take(update);
  const { eventCount, nowMicros } = run;
  const answer = worker.take({ kind: 'judge', run: 1, question: 1, eventCount, nowMicros });
  const judged = answer && withDurabilityVerdict(run, answer);
  const replicas = replicaHistoryOf(run);
  eventDispatcherOf(run).read(Number.POSITIVE_INFINITY);
  return verdictsOf(run, { judged, convergence: convergenceOf(run, replicas) });
};
