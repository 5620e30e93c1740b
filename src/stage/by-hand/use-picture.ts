import { useEffect, useMemo, useRef } from 'react';
import { messageColour } from '../../kit/figures/colours.ts';
import {
  listMessagesShown,
  listTimers,
  type MessageShown,
  nameMessage,
  nextMoveOf,
} from '../../narration/by-hand.ts';
import { useSession } from '../../session/store.ts';
import { mean } from '../../sim/data/arithmetic.ts';
import type { MessageId, NodeId } from '../../sim/data/identifiers.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { cssColour } from '../../ui/epoch.ts';
import { type Box, boxAround, distance, distanceToBox } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { laneBetween } from '../links/lanes.ts';
import type { StageView } from '../stage-view.ts';
import { useStageView } from '../use-stage.ts';
import { type MessagePlace, type MessageRequest, placeMessages } from './place-messages.ts';
import { placeStopwatch } from './place-stopwatch.ts';

/** Further messages appear as these are delivered. */
const MAX_SHOWN = 40;

/** A message with all that is needed to draw it. */
export interface DrawnMessage extends MessageShown, MessageRequest {
  readonly name: string;
  readonly colour: string;
  readonly place: MessagePlace;
}

/** A node's stopwatch, and the moves that fire its timers. */
export interface DrawnStopwatch {
  readonly node: NodeId;
  readonly box: Box;
  readonly timers: ReturnType<typeof listTimers>;
}

const listRequests = (run: Run, { palette }: StageView, layout: StageLayout) => {
  const next = nextMoveOf(run)?.action;
  return listMessagesShown(run)
    .filter(({ message: { from, to } }) => layout.points.has(from) && layout.points.has(to))
    .map(({ message, state }) => {
      const description = run.protocol.describeMessage(message.message);
      const { family, isRoutine = family === 'heartbeat', label } = description;
      const id = messageIdOf(message);
      return {
        id,
        label: message.lossReason === 'receiver-down' ? '' : label,
        message,
        state,
        to: message.to,
        name: nameMessage(run, message),
        isMinor: isRoutine || state !== 'waiting',
        isNext: next?.kind === 'deliverNow' && next.message === id,
        lane: laneBetween(layout, message.from, message.to),
        colour: cssColour(messageColour(description), palette),
      };
    })
    .filter(({ isNext }, index) => isNext || index < MAX_SHOWN);
};

/** Returns the messages and stopwatches of a run by hand, placed clear of some words and of each other. */
export const usePicture = (
  layout: StageLayout,
  texts: readonly Box[],
  marks: readonly Box[],
): {
  readonly messages: readonly DrawnMessage[];
  readonly stopwatches: readonly DrawnStopwatch[];
} => {
  const run = useSession((state) => state.run);
  const view = useStageView((each) => each);
  const shown = useRef({ points: layout.points, places: new Map<MessageId, MessagePlace>() });
  const picture = useMemo(() => {
    if (!run?.world.isByHand || view === null) return { messages: [], stopwatches: [] };
    const { clients, metrics, points, size } = layout;
    const centres = [...points].flatMap(([id, point]) => (clients.has(id) ? [] : point));
    // A disc's own box has room for its ring, on which the stopwatch sits.
    const words = [...texts, ...marks].filter((box) =>
      centres.every((centre) => distanceToBox(centre, box) > 0),
    );
    const timers = listTimers(run);
    const stopwatches = [...points.keys()]
      .map((node) => ({ node, timers: timers.filter((each) => each.node === node) }))
      .filter((each) => each.timers.length > 0)
      .map((each) => ({ ...each, box: placeStopwatch(layout, each.node, words) }));
    const requests = listRequests(run, view, layout);
    const before = shown.current.points === points ? shown.current.places : new Map();
    const middle = {
      x: mean(centres.map(({ x }) => x)),
      y: mean(centres.map(({ y }) => y)),
    };
    const places = placeMessages(
      requests.filter(({ state }) => state !== 'delivered'),
      {
        size,
        middle,
        radius: Math.max(...centres.map((centre) => distance(centre, middle))),
        obstacles: [
          ...words,
          ...centres.map((centre) => boxAround(centre, metrics.radius, metrics.radius)),
          ...stopwatches.map(({ box }) => box),
        ],
      },
      before,
    );
    // A delivered message sets off from where it waited.
    const messages = requests.flatMap((each): DrawnMessage | [] => {
      const place = places.get(each.id) ?? before.get(each.id);
      return place ? { ...each, place } : [];
    });
    return { messages, stopwatches };
  }, [run, view, layout, texts, marks]);
  useEffect(() => {
    const places = new Map(picture.messages.map(({ id, place }) => [id, place]));
    shown.current = { points: layout.points, places };
  }, [layout, picture]);
  return picture;
};
