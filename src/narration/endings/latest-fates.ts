import { isFreePlay } from '../../protocols/free-play.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import { notesOfEvent } from '../lookahead/notes.ts';
import { nonWorkloadOperationsIn } from '../lookahead/retained-events.ts';
import type { RequestFateClaim } from '../model/claim.ts';
import { clusterViewAt } from './current-view.ts';
import { narrationPhasesFor } from './factual-phases.ts';
import { requestFatesOf } from './fates.ts';
import { MAX_REJUDGED_REQUESTS } from './request-sample.ts';

/** The most recent events to read. More would block the page. */
const MAX_READ_EVENTS = 3_000;

const cache = new WeakMap<
  Run,
  { readonly key: readonly unknown[]; readonly fates: readonly RequestFateClaim[] }
>();

const computeFates = (run: Run, phases: Phases<never>): readonly RequestFateClaim[] => {
  const { eventCount, operations, protocol, records, scenario, world } = run;
  const requested = isFreePlay(scenario) ? null : nonWorkloadOperationsIn(run);
  const requests = operations.filter(
    ({ id, invokedByEvent }) => invokedByEvent < eventCount && (requested?.has(id) ?? true),
  );
  const first = requests
    .slice(-MAX_REJUDGED_REQUESTS)
    .find(({ invokedByEvent }) => invokedByEvent >= eventCount - MAX_READ_EVENTS);
  if (first === undefined) return [];
  const events = [...records.between(first.invokedByEvent, eventCount)];
  const notes = events.flatMap(notesOfEvent);
  const cluster = clusterViewAt(run, { world, requests, notes, eventsBefore: () => events });
  const latest = cluster.requests.slice(requests.indexOf(first));
  return requestFatesOf(protocol, narrationPhasesFor(run, phases), cluster, latest);
};

/**
 * Returns what has become of the latest requests, judged from the recent events alone. It is a quick approximation to
 * show until `resultsOf` is ready.
 */
export const latestRequestFatesOf = (
  run: Run,
  phases: Phases<never>,
): readonly RequestFateClaim[] => {
  const key = [phases, run.eventCount, run.nowMicros, run.records.revision];
  const known = cache.get(run);
  if (known?.key.every((part, index) => part === key[index])) return known.fates;
  const fates = computeFates(run, phases);
  cache.set(run, { key, fates });
  return fates;
};
