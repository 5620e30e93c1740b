import { executionOf } from '../../../kit/algorithm/follow.ts';
import { type Listing, linesOf, type PseudocodeLine } from '../../../kit/algorithm/listing.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { ChartEdge } from './chart-graph.ts';

/** Returns the line of the algorithm that emits one of an edge's notes, or else the handler of one of its events. */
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

/** Returns the last line that a step has marked, or else the heading of its handler. */
export const pseudocodeLineOfStep = (
  listing: Listing,
  record: EventRecord,
): PseudocodeLine | undefined => {
  const execution = executionOf(listing, record);
  return execution?.lines.at(-1)?.line ?? execution?.blocks[0]?.heading;
};
