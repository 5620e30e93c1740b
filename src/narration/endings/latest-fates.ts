import { isFreePlay } from '../../protocols/free-play.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import { notesOf } from '../lookahead/notes.ts';
import { requestedIn } from '../lookahead/retained-events.ts';
import type { FateClaim } from '../model/claim.ts';
import { viewAt } from './current-view.ts';
import { phasesFor } from './factual-phases.ts';
import { fatesOf } from './fates.ts';
import { MAX_RECENT } from './request-sample.ts';

/** The most recent events to read. More would block the page. */
const MAX_READ_EVENTS = 3_000;

const cache = new WeakMap<
  Run,
  { readonly key: readonly unknown[]; readonly fates: readonly FateClaim[] }
>();

const computeFates = (run: Run, phases: Phases<never>): readonly FateClaim[] => {
  const { eventCount, operations, protocol, records, scenario, world } = run;
  const requested = isFreePlay(scenario) ? null : requestedIn(run);
  const requests = operations.filter(
    ({ id, invokedByEvent }) => invokedByEvent < eventCount && (requested?.has(id) ?? true),
  );
  const first = requests
    .slice(-MAX_RECENT)
    .find(({ invokedByEvent }) => invokedByEvent >= eventCount - MAX_READ_EVENTS);
  if (first === undefined) return [];
  const events = [...records.between(first.invokedByEvent, eventCount)];
  const notes = events.flatMap(notesOf);
  const cluster = viewAt(run, { world, requests, notes, eventsBefore: () => events });
  const latest = cluster.requests.slice(requests.indexOf(first));
  return fatesOf(protocol, phasesFor(run, phases), cluster, latest);
};

/**
 * Returns what has become of the latest requests, judged from the recent events alone. It is a quick approximation to
 * show until `resultsOf` is ready.
 */
export const latestFatesOf = (run: Run, phases: Phases<never>): readonly FateClaim[] => {
  const key = [phases, run.eventCount, run.nowMicros, run.records.revision];
  const known = cache.get(run);
  if (known?.key.every((part, index) => part === key[index])) return known.fates;
  const fates = computeFates(run, phases);
  cache.set(run, { key, fates });
  return fates;
};
