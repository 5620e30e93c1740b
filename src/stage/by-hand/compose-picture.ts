import { listTimers } from '../../narration/by-hand.ts';
import type { MessageId, NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { type Box, boxAround, distanceToBox } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import type { StageView } from '../stage-view.ts';
import type { MarkPlace } from './candidate-places.ts';
import { listMarks, type MessageMark } from './list-marks.ts';
import { placeMessages } from './place-messages.ts';
import { placeStopwatch } from './place-stopwatch.ts';

/** A mark of messages with its place. */
export interface DrawnMark extends MessageMark {
  readonly place: MarkPlace;
}

/** A node's stopwatch, and the moves that fire its timers. */
export interface DrawnStopwatch {
  readonly node: NodeId;
  readonly box: Box;
  readonly timers: ReturnType<typeof listTimers>;
}

/** The buttons that a run by hand adds to the stage. */
export interface ByHandPicture {
  readonly marks: readonly DrawnMark[];
  readonly stopwatches: readonly DrawnStopwatch[];
}

/**
 * Places the messages and stopwatches of a run by hand clear of each other.
 * @param reserved the boxes that no button may cover, such as a server's chips, its role and the quorum's count
 * @param before where each message was in the previous picture
 */
export const composePicture = (
  run: Run,
  view: StageView,
  layout: StageLayout,
  reserved: readonly Box[],
  before: ReadonlyMap<MessageId, MarkPlace>,
): ByHandPicture => {
  const { clients, metrics, points, size } = layout;
  const centres = [...points].flatMap(([id, point]) => (clients.has(id) ? [] : point));
  // A disc's own box has room for its ring, on which the stopwatch sits.
  const words = reserved.filter((box) => centres.every((centre) => distanceToBox(centre, box) > 0));
  const timers = listTimers(run);
  const stopwatches = [...points.keys()]
    .map((node) => ({ node, timers: timers.filter((each) => each.node === node) }))
    .filter((each) => each.timers.length > 0)
    .map((each) => ({ ...each, box: placeStopwatch(layout, each.node, words) }));
  const requests = listMarks(run, view, layout);
  const places = placeMessages(
    requests.filter(({ principal }) => principal.state !== 'delivered'),
    {
      size,
      obstacles: [
        ...words,
        ...centres.map((centre) => boxAround(centre, metrics.radius, metrics.radius)),
        ...stopwatches.map(({ box }) => box),
      ],
    },
    before,
  );
  // A delivered message sets off from where it waited.
  const marks = requests.flatMap((each): DrawnMark | [] => {
    const place = places.get(each.id) ?? before.get(each.id);
    return place ? { ...each, place } : [];
  });
  return { marks, stopwatches };
};
