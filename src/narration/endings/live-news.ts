/**
 * Finds lost writes and split brains for Play's captions. This needs a protocol's phases, so it is loaded with the
 * protocol's narrator.
 */

import { groupBy } from '../../check/replicas/difference.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import { descriptionOf } from '../cluster/descriptions.ts';
import { isUpdate } from '../cluster/updates.ts';
import { complete } from '../lookahead/task.ts';
import type { CaptionClaim, FateClaim } from '../model/claim.ts';
import { isDropped, judge } from '../model/result.ts';
import { type NarrationStop, PLAIN_STOP } from '../model/stop.ts';
import { viewAt } from './current-view.ts';
import { phasesFor } from './factual-phases.ts';
import { conditionOf } from './fates.ts';
import { describeAlike } from './recap.ts';
import { followResults } from './result-history.ts';

/** The moment at which some writes were dropped, or at which a failover made their loss certain. */
export interface WriteLossEvent {
  readonly stop: NarrationStop<'outcome'>;
  readonly fates: readonly FateClaim[];
}

const isNewLoss = ({ request, result }: FateClaim, before: FateClaim | undefined): boolean => {
  const { status } = judge(result);
  // It is no loss if the client is still waiting, since it will send its write again. Nor is it if no server ever had
  // the write, which has then only timed out.
  if (
    !isUpdate(request) ||
    !isDropped(result) ||
    result.reply === 'open' ||
    !before?.result.holders
  )
    return false;
  const { crashed, running } = before.result.holders;
  if (status === judge(before.result).status || crashed.length + running.length === 0) return false;
  return status !== 'will-be-lost' || (result.effect === 'lost' && !isDropped(before.result));
};

/** Returns the losses from an event up to the moment shown. */
export const findLosses = (
  run: Run,
  phases: Phases<never>,
  fromEvent: number,
): readonly WriteLossEvent[] => {
  const histories = complete(followResults(run, phases, run.eventCount));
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
    ({ event, fate: { result } }) => `${event} ${judge(result).status} ${result.reply}`,
  ).flatMap((group) => {
    const fates = group.map(({ fate }) => fate);
    return group.slice(0, 1).map(
      ({ atMicros, event }): WriteLossEvent => ({
        fates,
        stop: {
          ...PLAIN_STOP,
          type: 'outcome',
          kind: 'discarded',
          atMicros,
          event,
          text: describeAlike(fates),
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
    return status === 'up' && descriptionOf(protocol, state).leads;
  });
  if (leaders.length < 2) return null;
  const cluster = viewAt(run, { world, requests: [], notes: [], eventsBefore: () => [] });
  // It is not a split brain if two leaders can reach a common server, because the stale leader is then about to step
  // down.
  const reached = leaders.flatMap((id) => cluster.reachableFrom(id));
  if (new Set(reached).size < reached.length) return null;
  const condition = conditionOf(phasesFor(run, phases), cluster);
  return condition?.kind === 'split-brain' ? condition : null;
};
