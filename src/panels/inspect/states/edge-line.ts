import { executionOf } from '../../../kit/algorithm/follow.ts';
import { type Listing, linesOf, type PseudocodeLine } from '../../../kit/algorithm/listing.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { ChartEdge } from './chart-graph.ts';

/**
 * Returns the pseudocode line that corresponds to an edge of a state chart. If `areNotes` is true, the edge's events
 * are notes, and the result is a line that emits one. Otherwise it is the heading of the handler for one of the events.
 */
export const pseudocodeLineOfEdge = (
  listing: Listing,
  { events, from }: ChartEdge,
  areNotes: boolean,
): PseudocodeLine | undefined =>
  events.flatMap((type) =>
    areNotes
      ? linesOf(listing).filter(({ notes }) => notes.includes(type))
      : listing
          .filter(({ triggers }) =>
            triggers.some(
              ({ event, role }) =>
                event === type && (role === null || from.split('.').includes(role)),
            ),
          )
          .map(({ heading }) => heading),
  )[0];

/** Returns the last pseudocode line that a step is known to have reached, or else the heading of the step's handler. */
export const pseudocodeLineOfStep = (
  listing: Listing,
  record: EventRecord,
): PseudocodeLine | undefined => {
  const execution = executionOf(listing, record);
  return execution?.lines.at(-1)?.line ?? execution?.blocks[0]?.heading;
};
