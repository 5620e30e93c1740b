import { clamp } from '../../sim/data/arithmetic.ts';
import type { TimerView } from '../../sim/protocol/world-view.ts';
import { fractionTravelled, type MessageInFlight } from '../../sim/run/record.ts';
import { type Box, boxAround, type MessageLane } from '../layout/geometry.ts';
import { laneX, laneY } from '../links/lanes.ts';

/** The virtual time over which a lost message's cross fades. */
export const LOST_MESSAGE_FADE_MICROS = 60_000;

/** The fraction of its path at which a message waits if the network holds it past its arrival time. */
const HELD_SHARE = 0.75;

/** Returns the fraction of its lane that a message has travelled. On a cut link it stops at `cutShare`. */
export const laneProgress = (
  message: Pick<
    MessageInFlight,
    'sentAtMicros' | 'arrivesAtMicros' | 'diesAtMicros' | 'lossReason' | 'delayed'
  >,
  micros: number,
  cutShare: number,
): number => {
  const { diesAtMicros, lossReason } = message;
  if (diesAtMicros === null) {
    return micros > message.arrivesAtMicros ? HELD_SHARE : fractionTravelled(message, micros);
  }
  if (lossReason !== 'cut') return fractionTravelled(message, Math.min(micros, diesAtMicros));
  return cutShare * fractionTravelled({ ...message, arrivesAtMicros: diesAtMicros }, micros);
};

const SHAPE_RADIUS = 9;

/** Returns the box of a message's shape at a fraction of its lane. */
export const shapeBox = (lane: MessageLane, share: number): Box =>
  boxAround({ x: laneX(lane, share), y: laneY(lane, share) }, SHAPE_RADIUS, SHAPE_RADIUS);

/** Returns the fraction of a timer that is left. */
export const timerRemainingFraction = (
  timer: Pick<TimerView, 'setAtMicros' | 'firesAtMicros'>,
  micros: number,
): number => {
  const whole = timer.firesAtMicros - timer.setAtMicros;
  return whole <= 0 ? 0 : clamp((timer.firesAtMicros - micros) / whole, 0, 1);
};

/** Returns the opacity of a lost message's cross, which is 0 before the loss. */
export const lostMessageOpacity = (atMicros: number, micros: number): number =>
  micros < atMicros ? 0 : Math.max(0, 1 - (micros - atMicros) / LOST_MESSAGE_FADE_MICROS);
