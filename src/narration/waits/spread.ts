import type { OperationRecord } from '../../sim/clients/operation.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { regionNameOf } from '../../sim/scenario/regions.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { copiesWrittenByRequest, storedCopiesOf } from '../cluster/copies.ts';
import type { SecondRegionArrival } from './request-wait.ts';
import { describeDelivery } from './wait-messages.ts';

/** The number of events after a write's reply that are searched for its arrival in a second region. */
const FOLLOWED_EVENTS = 1_000;

/** Returns a test of whether an event gave its server a copy of a write. Null for a read, or a write of several keys. */
const gainsCopyOf = ({ protocol }: Run, request: OperationRecord) => {
  const [written, ...others] = copiesWrittenByRequest(protocol, request.operation);
  if (written === undefined || others.length > 0) return null;
  const countIn = (state: NodeState): number =>
    storedCopiesOf(protocol, state).copies.filter((copy) =>
      copy.request
        ? copy.request === request.id
        : copy.id === written.id || copy.contains?.includes(written.id),
    ).length;
  return ({ after, before }: EventRecord): boolean =>
    before !== null && after !== null && after !== before && countIn(after) > countIn(before);
};

/**
 * Finds when a write that was acknowledged in one region first reached another. `spread` is null until that happens,
 * and also if a second region had the write before the reply. `finalEventCount` is the event count from which the
 * answer no longer changes.
 */
export const findSecondRegionArrival = (
  run: Run,
  request: OperationRecord,
): { readonly spread: SecondRegionArrival | null; readonly finalEventCount: number } => {
  const { eventCount, records, scenario } = run;
  const { completedByEvent, invokedByEvent, outcome } = request;
  const regions = new Set(serverIds(scenario).map((id) => regionNameOf(scenario.regions, id)));
  const gainsCopy = outcome === 'ok' && regions.size > 1 && gainsCopyOf(run, request);
  const none = { spread: null, finalEventCount: 0 };
  if (!gainsCopy || completedByEvent === null) return none;
  const limit = completedByEvent + FOLLOWED_EVENTS;
  let firstRegion: string | undefined;
  for (const event of records.between(invokedByEvent, Math.min(eventCount, limit))) {
    const { atMicros, index, node } = event;
    if (index === completedByEvent && firstRegion === undefined) return none;
    const region = node !== null && isServerId(node) && regionNameOf(scenario.regions, node);
    if (!node || !region || region === firstRegion || !gainsCopy(event)) continue;
    if (firstRegion === undefined) {
      firstRegion = region;
      continue;
    }
    if (index < completedByEvent) return none;
    const message = event.kind === 'deliver' ? describeDelivery(run, event) : null;
    return { spread: { atMicros, node, region, firstRegion, message }, finalEventCount: index + 1 };
  }
  return { spread: null, finalEventCount: limit };
};
