import type { Operation } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { defaultLinkSettings, type Scenario } from '../../sim/scenario/scenario.ts';
import { clientSettingsOf } from '../../sim/world/nodes.ts';

/** An event that affects whether a client has service. */
export type ServiceEvent = {
  readonly index: number;
  readonly atMicros: Micros;
  readonly node: NodeId;
} & (
  | { readonly kind: 'letDown' | 'crashed' | 'served' | 'notServed' }
  | { readonly kind: 'invoked'; readonly operation: Operation }
);

/** The timers that make a client retry without a redirect. */
const retryTimers: ReadonlySet<string> = new Set(['requestTimeout', 'retryDue']);

/** Extracts the service events from a run's records, in order. */
export const serviceEventsIn = (
  records: Iterable<EventRecord>,
  applicationErrors: readonly string[] = [],
): readonly ServiceEvent[] => {
  const events: ServiceEvent[] = [];
  for (const record of records) {
    const { index, atMicros, node } = record;
    if (node === null) continue;
    if (record.kind === 'timer' && retryTimers.has(record.timer)) {
      events.push({ index, atMicros, node, kind: 'letDown' });
    }
    if (record.kind === 'intervention' && record.entry.intervention.kind === 'kill') {
      events.push({ index, atMicros, node, kind: 'crashed' });
    }
    for (const effect of record.effects) {
      if (effect.kind === 'complete') {
        const isServed = effect.outcome === 'ok' || applicationErrors.includes(effect.reason ?? '');
        const kind = isServed ? 'served' : 'notServed';
        events.push({ index, atMicros, node, kind });
      } else if (effect.kind === 'invoke') {
        events.push({ index, atMicros, node, kind: 'invoked', operation: effect.operation });
      }
    }
  }
  return events;
};

/** No healthy request takes more message delays than this. */
const MAX_DELAYS = 20;

/**
 * Returns the wait after which a request is overdue, even if the scenario's clients would wait longer: the
 * protocol's own client timeout, or more on slow links.
 */
export const overdueMicrosOf = (protocol: Protocol, scenario: Scenario): Micros => {
  const { latencyMicros } = { ...defaultLinkSettings, ...scenario.network };
  const ranges = [latencyMicros, ...(scenario.regions?.latencyMicros.flat() ?? [])];
  return Math.max(
    clientSettingsOf(protocol, { ...scenario, clientSettings: {} }).timeoutMicros,
    ...ranges.map(([, most]) => MAX_DELAYS * most),
  );
};
