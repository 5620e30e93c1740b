import { LONG_WAIT_MICROS } from '../../check/blocked-requests.ts';
import { operationCosts } from '../../check/messages-per-operation.ts';
import { InDoubtLog } from '../../compare/runs/in-doubt.ts';
import type { NumberAt } from '../../compare/runs/requests.ts';
import { loadEvaluation } from '../../compare/table/contender.ts';
import { formatCount, formatDuration } from '../../kit/presentation/words.ts';
import { episodeAt, loadGuide } from '../../narration/index.ts';
import { type RequestResult, type Summary, summariseLatestWrite } from '../../narration/results.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { serverIds } from '../../sim/world/nodes.ts';

/** What has become of the latest write, and what it has cost so far. */
export interface WriteStatus extends Summary {
  /** Null while the write is under way. */
  readonly result: RequestResult | null;
  readonly cost: string;
}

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

const describeCost = (run: Run, write: OperationRecord, blocking: NumberAt | null): string => {
  const { completedAtMicros, invokedAtMicros, invokedByEvent, outcome } = write;
  const [cost] = operationCosts(run.records.between(invokedByEvent, run.eventCount), [write]);
  const count = cost?.betweenServers ?? 0;
  // Messages that a timer sends, as in gossip, cannot be traced to a write.
  const messages =
    count === 0 && outcome === 'ok'
      ? 'Only background messages between servers'
      : `${formatCount(count, 'message')} between servers`;
  if (blocking !== null && blocking.atMicros >= invokedAtMicros && outcome === 'ok')
    return run.nowMicros - blocking.atMicros < blocking.value
      ? 'The client has its reply, but participants are in doubt and hold their locks'
      : `${messages}, locks held for ${formatDuration(blocking.value)}`;
  return completedAtMicros === null || outcome === 'unknown'
    ? messages
    : `${messages}, reply after ${formatDuration(completedAtMicros - invokedAtMicros)}`;
};

/** Returns the status of the latest write at each of some times. The run stands at its end, and returns there. */
export const listWriteStatuses = async (
  run: Run,
  times: readonly Micros[],
): Promise<readonly (WriteStatus | null)[]> => {
  const [{ phases }, blocking] = await Promise.all([loadGuide(run.protocol), findBlocking(run)]);
  const endMicros = run.nowMicros;
  const statuses: (WriteStatus | null)[] = [];
  for (const atMicros of times) {
    run.seekTo(atMicros);
    const latest = summariseLatestWrite(run, phases, episodeAt(run));
    // A write that is too old to be followed keeps its last status.
    if (latest === null) statuses.push(statuses.at(-1) ?? null);
    else {
      const { fate, isSettled, ...summary } = latest;
      // The result alone would hide how long the participants had to wait for it.
      const wasBlocked =
        blocking !== null &&
        blocking.atMicros >= fate.request.invokedAtMicros &&
        atMicros >= blocking.atMicros + blocking.value &&
        summary.tone === 'good';
      statuses.push({
        ...summary,
        detail: summary.detail || (wasBlocked ? 'after blocking' : ''),
        result: isSettled ? fate.result : null,
        cost: describeCost(run, fate.request, blocking),
      });
    }
  }
  run.seekTo(endMicros);
  return statuses;
};
