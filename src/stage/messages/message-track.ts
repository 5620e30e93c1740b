import type { NodeId } from '../../sim/data/identifiers.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { translate } from '../../ui/svg-translate.ts';
import type { MessageLane } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { laneX, laneY } from '../links/lanes.ts';
import type { MotionTrack } from '../motion/track.ts';
import type { LayoutTransition } from '../sides/glide.ts';
import { laneProgress } from './progress.ts';

/** The layout along which messages travel. */
export interface MessageRouteLayout {
  readonly layout: StageLayout;
  /** Returns the fraction of the lane between two nodes at which the link is cut. */
  readonly cutShare: (from: NodeId, to: NodeId) => number;
  /** The animation by which the nodes are moving to `layout`, if there is one. */
  readonly glide?: LayoutTransition | null;
}

/** The number of straight segments that approximate a message's path in an animation. */
const STEPS = { curve: 10, detour: 32 } as const;

/**
 * Returns the track (position as a function of virtual time) of something that moves along a lane. `shareAt` gives the
 * fraction of the lane at each time.
 */
export const motionTrackAlongLane = (
  lane: MessageLane,
  startMicros: number,
  endMicros: number,
  shareAt: (micros: number) => number,
): MotionTrack => ({
  startMicros,
  endMicros,
  stepMicros: (endMicros - startMicros) / (lane.via ? STEPS.detour : STEPS.curve),
  transformAt(micros) {
    const share = shareAt(micros);
    return translate(laneX(lane, share), laneY(lane, share));
  },
});

/**
 * Returns the track of a message's symbol. A message that will be lost stays visible at the end of its track, until its
 * cross replaces it.
 */
export const messageTrackOf = (
  message: MessageInFlight,
  lane: MessageLane,
  cutShare: number,
): MotionTrack => ({
  ...motionTrackAlongLane(
    lane,
    message.sentAtMicros,
    message.diesAtMicros ?? message.arrivesAtMicros,
    (micros) => laneProgress(message, micros, cutShare),
  ),
  vanishes: message.diesAtMicros === null,
});

/**
 * Returns the path of the line that trails a message, already at the lane's angle. Rotating a fixed line would cost
 * more in every frame.
 */
export const messageTrailPath = ({ degrees }: MessageLane): string => {
  const angle = (degrees * Math.PI) / 180;
  const behind = (distance: number): string =>
    `${(-distance * Math.cos(angle)).toFixed(1)} ${(-distance * Math.sin(angle)).toFixed(1)}`;
  return `M${behind(25)}L${behind(10)}`;
};
