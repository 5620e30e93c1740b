import { type Box, interpolate, type MessageLane } from '../layout/geometry.ts';
import { laneX, laneY } from './lanes.ts';

/** Returns the part of a lane up to a fraction of it. */
export const laneUpTo = (lane: MessageLane, share: number): MessageLane => {
  const end = { x: laneX(lane, share), y: laneY(lane, share) };
  if (lane.via === undefined)
    return { ...lane, control: interpolate(lane.start, lane.control, share), end };
  const passed = lane.via.slice(0, Math.ceil(share * (lane.via.length - 1)));
  return { ...lane, control: passed.at(-2) ?? lane.start, end, via: [...passed, end] };
};

const END_SHARES = Array.from({ length: 24 }, (_, step) => 1 - step / 48);

/** Returns a lane without the end that runs behind any of the boxes, so that its arrowhead shows. */
export const laneShortOf = (lane: MessageLane, boxes: readonly Box[]): MessageLane => {
  const share = END_SHARES.find((each) => {
    const [x, y] = [laneX(lane, each), laneY(lane, each)];
    return !boxes.some(
      ({ left, right, top, bottom }) => x > left && x < right && y > top && y < bottom,
    );
  });
  return share === undefined ? lane : laneUpTo(lane, share);
};
