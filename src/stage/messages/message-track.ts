import type { NodeId } from '../../sim/data/identifiers.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { translate } from '../../ui/svg-translate.ts';
import type { Lane } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { laneX, laneY } from '../links/lanes.ts';
import type { Track } from '../motion/track.ts';
import type { Glide } from '../sides/glide.ts';
import { laneProgress } from './progress.ts';

/** The layout along which messages travel. */
export interface MessageRoutes {
  readonly layout: StageLayout;
  /** Returns the fraction of the lane between two nodes at which the link is cut. */
  readonly cutShare: (from: NodeId, to: NodeId) => number;
  /** The glide by which the nodes are coming to that layout. */
  readonly glide?: Glide | null;
}

/** The number of straight pieces that stand for a lane in an animation. */
const STEPS = { curve: 10, detour: 32 } as const;

/** Returns the track of a mark that is at some fraction of a lane at each time. */
export const trackAlong = (
  lane: Lane,
  startMicros: number,
  endMicros: number,
  shareAt: (micros: number) => number,
): Track => ({
  startMicros,
  endMicros,
  stepMicros: (endMicros - startMicros) / (lane.via ? STEPS.detour : STEPS.curve),
  transformAt(micros) {
    const share = shareAt(micros);
    return translate(laneX(lane, share), laneY(lane, share));
  },
});

/** Returns the track of a message's shape. A lost one stays until its cross takes its place. */
export const messageTrackOf = (message: MessageInFlight, lane: Lane, cutShare: number): Track => ({
  ...trackAlong(
    lane,
    message.sentAtMicros,
    message.diesAtMicros ?? message.arrivesAtMicros,
    (micros) => laneProgress(message, micros, cutShare),
  ),
  vanishes: message.diesAtMicros === null,
});

/** Returns the line that trails a message. Rotating a fixed line would cost more in every frame. */
export const tailPath = ({ degrees }: Lane): string => {
  const angle = (degrees * Math.PI) / 180;
  const behind = (distance: number): string =>
    `${(-distance * Math.cos(angle)).toFixed(1)} ${(-distance * Math.sin(angle)).toFixed(1)}`;
  return `M${behind(25)}L${behind(10)}`;
};
