import { LONG_WAIT_MICROS } from '../../check/metrics/blocked-requests.ts';
import { InDoubtLog } from '../../compare/runs/in-doubt.ts';
import type { NumberAt } from '../../compare/runs/requests.ts';
import { loadEvaluation } from '../../compare/table/compared-protocol.ts';
import { formatDuration } from '../../kit/presentation/words.ts';
import { describeRequestMessageCost } from '../../narration/pairs.ts';
import { isRead, type OperationRecord } from '../../sim/clients/operation.ts';
import { operationsAfter } from '../../sim/clients/operations-log.ts';
import type { Run } from '../../sim/run/run.ts';
import { serverIds } from '../../sim/world/nodes.ts';

/** Returns when a run's participants began a long wait for a decision, and its length in microseconds; or null. */
const findBlocking = async ({
  eventCount,
  nowMicros,
  protocol,
  records,
  scenario,
}: Run): Promise<NumberAt | null> => {
  const { inDoubt } = await loadEvaluation(protocol);
  if (inDoubt === undefined) return null;
  const log = new InDoubtLog(serverIds(scenario), inDoubt);
  for (const record of records.between(0, eventCount)) log.observe(record);
  const wait = log.finish(nowMicros);
  return wait.value >= LONG_WAIT_MICROS ? wait : null;
};

const describeWrite = (run: Run, write: OperationRecord, blocking: NumberAt | null): string => {
  const { completedAtMicros, invokedAtMicros, outcome } = write;
  const { messages } = describeRequestMessageCost(run, write);
  if (blocking !== null && blocking.atMicros >= invokedAtMicros && outcome === 'ok')
    return run.nowMicros - blocking.atMicros < blocking.value
      ? 'The client has its reply, but participants are in doubt and hold their locks'
      : `${messages}, locks held for ${formatDuration(blocking.value)}`;
  return completedAtMicros === null || outcome === 'unknown'
    ? messages
    : `${messages}, reply after ${formatDuration(completedAtMicros - invokedAtMicros)}`;
};

/**
 * Returns a function that describes the cost of the latest write up to the run's position at the time of the call. The
 * run must be at its end when this is loaded.
 */
export const loadWriteCostFormatter = async (run: Run): Promise<() => string> => {
  const blocking = await findBlocking(run);
  return () => {
    const write = operationsAfter(run.operations, run.eventCount).findLast(
      ({ operation }) => !isRead(operation.kind),
    );
    return write ? describeWrite(run, write, blocking) : '';
  };
};
