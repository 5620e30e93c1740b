/**
 * Finds lost writes and split brains for Play's captions. This needs a protocol's phases, so it is loaded with the
 * protocol's narrator.
 */

import { groupBy } from '../../check/replicas/difference.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import { updatesOneKey } from '../cluster/updates.ts';
import { runToCompletion } from '../lookahead/task.ts';
import type { CaptionClaim, RequestFateClaim } from '../model/claim.ts';
import { isRequestLostOrDiscarded, judgeRequestResult } from '../model/result.ts';
import { type NarrationStop, UNMARKED_STOP_DEFAULTS } from '../model/stop.ts';
import { clusterViewAt } from './current-view.ts';
import { narrationPhasesFor } from './factual-phases.ts';
import { clusterConditionOf } from './fates.ts';
import { describeWritesWithSameResult } from './recap.ts';
import { recordResultChanges } from './result-history.ts';

/** The moment at which some writes were dropped, or at which a failover made their loss certain. */
export interface WriteLossEvent {
  readonly stop: NarrationStop<'outcome'>;
  readonly fates: readonly RequestFateClaim[];
}

const isNewLoss = (
  { request, result }: RequestFateClaim,
  before: RequestFateClaim | undefined,
): boolean => {
  const { status } = judgeRequestResult(result);
  // It is no loss if the client is still waiting, since it will send its write again. Nor is it if no server ever had
  // the write, which has then only timed out.
  if (
    !updatesOneKey(request) ||
    !isRequestLostOrDiscarded(result) ||
    result.reply === 'open' ||
    !before?.result.holders
  )
    return false;
  const { crashed, running } = before.result.holders;
  if (status === judgeRequestResult(before.result).status || crashed.length + running.length === 0)
    return false;
  return (
    status !== 'will-be-lost' ||
    (result.effect === 'lost' && !isRequestLostOrDiscarded(before.result))
  );
};

/** Returns the losses from an event up to the moment shown. */
export const findWriteLossEvents = (
  run: Run,
  phases: Phases<never>,
  fromEvent: number,
): readonly WriteLossEvent[] => {
  const histories = runToCompletion(recordResultChanges(run, phases, run.eventCount));
  const losses = [...histories.values()].flatMap((changes) =>
    changes.filter(
      ({ event, fate, foundAtEvent }, index) =>
        event >= fromEvent &&
        foundAtEvent < run.eventCount &&
        isNewLoss(fate, changes[index - 1]?.fate),
    ),
  );
  return groupBy(
    losses,
    ({ event, fate: { result } }) =>
      `${event} ${judgeRequestResult(result).status} ${result.reply}`,
  ).flatMap((group) => {
    const fates = group.map(({ fate }) => fate);
    return group.slice(0, 1).map(
      ({ atMicros, event }): WriteLossEvent => ({
        fates,
        stop: {
          ...UNMARKED_STOP_DEFAULTS,
          type: 'outcome',
          kind: 'discarded',
          atMicros,
          event,
          text: describeWritesWithSameResult(fates),
        },
      }),
    );
  });
};

/** Returns the protocol's report of a split brain at the moment shown, if there is one. */
export const findSplitBrain = (run: Run, phases: Phases<never>): CaptionClaim | null => {
  const { protocol, world } = run;
  const leaders = world.nodeIds.filter(isServerId).filter((id) => {
    const { state, status } = world.node(id);
    return status === 'up' && nodeDescriptionOf(protocol, state).leads;
  });
  if (leaders.length < 2) return null;
  const cluster = clusterViewAt(run, { world, requests: [], notes: [], eventsBefore: () => [] });
  // It is not a split brain if two leaders can reach a common server, because the stale leader is then about to step
  // down.
  const reached = leaders.flatMap((id) => cluster.reachableFrom(id));
  if (new Set(reached).size < reached.length) return null;
  const condition = clusterConditionOf(narrationPhasesFor(run, phases), cluster);
  return condition?.kind === 'split-brain' ? condition : null;
};
