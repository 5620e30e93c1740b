import { listTimerMoves } from '../../narration/by-hand.ts';
import type { MessageId, NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { type Box, boxAround, distanceToBox } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import type { StageViewModel } from '../stage-view.ts';
import type { MessageButtonPosition } from './candidate-places.ts';
import { listMessageButtons, type MessageButtonModel } from './list-marks.ts';
import { placeMessageButtons } from './place-messages.ts';
import { placeTimerButton } from './place-stopwatch.ts';

/** A mark (the button for one or more messages) with its position. */
export interface PlacedMessageButton extends MessageButtonModel {
  readonly place: MessageButtonPosition;
}

/** A node's stopwatch button, and the actions that fire its timers. */
export interface PlacedTimerButton {
  readonly node: NodeId;
  readonly box: Box;
  readonly timers: ReturnType<typeof listTimerMoves>;
}

/** The buttons that By hand mode adds to the stage. */
export interface ByHandButtonLayout {
  readonly marks: readonly PlacedMessageButton[];
  readonly stopwatches: readonly PlacedTimerButton[];
}

/**
 * Places the messages and stopwatches of By hand mode clear of each other.
 * @param reserved the boxes that no button may cover, such as a server's chips, its role and the quorum's count
 * @param before where each message was in the previous layout
 */
export const layoutByHandButtons = (
  run: Run,
  view: StageViewModel,
  layout: StageLayout,
  reserved: readonly Box[],
  before: ReadonlyMap<MessageId, MessageButtonPosition>,
): ByHandButtonLayout => {
  const { clients, metrics, points, size } = layout;
  const centres = [...points].flatMap(([id, point]) => (clients.has(id) ? [] : point));
  // Leave out the discs' own boxes. They include the room for the ring, on which a stopwatch sits.
  const words = reserved.filter((box) => centres.every((centre) => distanceToBox(centre, box) > 0));
  const timers = listTimerMoves(run);
  const stopwatches = [...points.keys()]
    .map((node) => ({ node, timers: timers.filter((each) => each.node === node) }))
    .filter((each) => each.timers.length > 0)
    .map((each) => ({ ...each, box: placeTimerButton(layout, each.node, words) }));
  const requests = listMessageButtons(run, view, layout);
  const places = placeMessageButtons(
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
  // A delivered message keeps its previous position, from which it flies to its receiver.
  const marks = requests.flatMap((each): PlacedMessageButton | [] => {
    const place = places.get(each.id) ?? before.get(each.id);
    return place ? { ...each, place } : [];
  });
  return { marks, stopwatches };
};
