import { convergenceOf } from '../../check/replicas/run-convergence.ts';
import { readerOf } from '../../session/history/run-reader.ts';
import { RunJudge } from '../../session/verdicts/history-judge.ts';
import { Increments } from '../../session/verdicts/increments.ts';
import { replicasOf } from '../../session/verdicts/replicas-of.ts';
import { withDurability } from '../../session/verdicts/with-durability.ts';
import type { Run } from '../../sim/run/run.ts';
import { type ShownVerdict, verdictsOf } from '../inspect/verdicts/verdicts.ts';

/** Returns the verdicts that the page shows once its worker has answered. */
export const pageVerdictsOf = (run: Run): readonly ShownVerdict[] => {
  const worker = new RunJudge();
  const update = new Increments(1).next(run.operations);
  if (update !== null) worker.take(update);
  const { eventCount, nowMicros } = run;
  const answer = worker.take({ kind: 'judge', run: 1, question: 1, eventCount, nowMicros });
  const judged = answer && withDurability(run, answer);
  const replicas = replicasOf(run);
  readerOf(run).read(Number.POSITIVE_INFINITY);
  return verdictsOf(run, { judged, convergence: convergenceOf(run, replicas) });
};
