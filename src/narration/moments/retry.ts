import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { latestRequestFatesOf } from '../endings/latest-fates.ts';
import type { RequestFateClaim } from '../model/claim.ts';
import { hasTakenEffect } from '../model/result.ts';
import type { MovedActionResult } from './ruler.ts';

/**
 * Finds whether a request's result came after a retry. It returns `copy-survived` only if the server that answered had
 * the write before every retry, since a copy at another server may have been overwritten. Moves the run.
 */
export const findRetryBeforeResult = (
  run: Run,
  phases: Phases<never>,
  { request, result }: RequestFateClaim,
): MovedActionResult['retry'] => {
  const { answeredBy, client, completedAtMicros, id, invokedByEvent } = request;
  if (completedAtMicros === null || (answeredBy === null && !hasTakenEffect(result))) return 'none';
  run.seekTo(Math.min(completedAtMicros, run.scenario.untilMicros));
  const [, ...resends] = [...run.records.between(invokedByEvent, run.eventCount)].filter(
    ({ node, sent }) => node === client && sent.some(({ operation }) => operation === id),
  );
  // Only a resend after a timer counts as a retry. Following a redirect at once does not.
  const first = resends.find(({ kind }) => kind === 'timer');
  if (first === undefined) return 'none';
  const holdersAt = ({ index }: EventRecord): readonly NodeId[] | undefined => {
    run.seekToEvent(index);
    return latestRequestFatesOf(run, phases).find((fate) => fate.request.id === id)?.result.holders
      ?.running;
  };
  // If the client never got an answer, its retry mattered only if the first attempt had left no copy.
  if (answeredBy === null)
    return result.holders?.running.length && holdersAt(first)?.length === 0 ? 'retried' : 'none';
  const hasSurvived =
    hasTakenEffect(result) &&
    resends.slice(resends.indexOf(first)).every((each) => holdersAt(each)?.includes(answeredBy));
  return hasSurvived ? 'copy-survived' : 'retried';
};
