import type { OperationId } from '../../sim/data/identifiers.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import { countActionsBefore } from '../lookahead/count-actions.ts';
import type { DurabilityCheckedCluster } from '../lookahead/durability.ts';
import { type ClusterViewOptions, clusterViewOfLookahead } from '../lookahead/lookahead.ts';
import { notesOfEvent, type RecordedNote } from '../lookahead/notes.ts';
import { MAX_PAST_EVENTS, requestEventsRetainedBefore } from '../lookahead/retained-events.ts';
import { runToCompletion } from '../lookahead/task.ts';

/** The notes of a range of a run's events. */
interface NoteWindow {
  readonly fromEvent: number;
  readonly untilEvent: number;
  readonly revision: number;
  readonly notes: readonly RecordedNote[];
}

const cache = new WeakMap<Run, NoteWindow>();

/** Returns the notes of the recent past. While a run plays, only its new events are read. */
const recentNotes = (run: Run): readonly RecordedNote[] => {
  const { eventCount: untilEvent, records } = run;
  const fromEvent = Math.max(0, untilEvent - MAX_PAST_EVENTS);
  const last = cache.get(run);
  const keptUntil =
    last && last.fromEvent <= fromEvent
      ? Math.max(fromEvent, Math.min(untilEvent, last.untilEvent, records.keptSince(last.revision)))
      : fromEvent;
  const notes = [
    ...(last?.notes ?? []).filter(
      ({ record: { index } }) => index >= fromEvent && index < keptUntil,
    ),
    ...[...records.between(keptUntil, untilEvent)].flatMap(notesOfEvent),
  ];
  cache.set(run, { fromEvent, untilEvent, revision: records.revision, notes });
  return notes;
};

/**
 * Returns the view of a run's cluster that the protocol's caption functions receive, at the position of `known.world`.
 * Notes before `fromNoteEvent` are left out.
 */
export const clusterViewAt = (
  run: Run,
  known: Pick<
    Parameters<typeof clusterViewOfLookahead>[0],
    'eventsBefore' | 'notes' | 'requests' | 'world'
  > &
    ClusterViewOptions,
  fromNoteEvent = 0,
): DurabilityCheckedCluster => {
  const { interventions } = run;
  const { eventCount } = known.world;
  const first = interventions.find(({ atMicros, index }) => index < eventCount && atMicros > 0);
  // Background requests can begin before the first action, so their notes are included too.
  const firstEvent = Math.min(first?.index ?? 0, known.requests[0]?.invokedByEvent ?? 0);
  const present = {
    ...known,
    history: run.operations,
    firstActedAtMicros: first?.atMicros ?? 0,
    firstActionEvent: Math.max(firstEvent, fromNoteEvent),
    fromMicros: interventions[countActionsBefore(run, eventCount) - 1]?.atMicros ?? 0,
  };
  return clusterViewOfLookahead(present, []);
};

/**
 * Returns a view of the cluster at the moment shown, with only the `requested` operations. Returns null if there are
 * none.
 */
export const currentClusterView = (
  run: Run,
  requested: ReadonlySet<OperationId>,
  options: ClusterViewOptions = {},
): ClusterView<never> | null => {
  const requests = run.operations.filter(({ id }) => requested.has(id));
  if (requests[0] === undefined) return null;
  const recentEvent = run.eventCount - MAX_PAST_EVENTS;
  const firstEvent = Math.max(recentEvent, requests[0].invokedByEvent);
  const older = runToCompletion(requestEventsRetainedBefore(run, recentEvent, run.eventCount));
  return clusterViewAt(run, {
    ...options,
    world: run.world,
    requests,
    notes: [...older.flatMap(({ notes }) => notes), ...recentNotes(run)],
    eventsBefore: (eventCount) => [
      ...older.map(({ record }) => record),
      ...run.records.between(firstEvent, eventCount),
    ],
  });
};
