import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import type { SessionState } from '../state.ts';
import {
  CONSTANT_SPEED_THRESHOLD,
  clusterActivityLevelOf,
  easePlaybackSpeed,
  maxSpeedUpForReading,
  maxSpeedUpForTimerRace,
  ROUTINE_TRAFFIC_SPEED_UP,
  shortensWaitsBetweenStops,
  targetPlaybackSpeed,
  waitSpeedUp,
} from './pace.ts';
import { MessageSpeedLimiter } from './speed-limit.ts';

/** How fast Play goes at one moment. */
export interface PlaybackPace {
  /** The multiple of the chosen speed. */
  readonly factor: number;
  /**
   * The multiple that animations may assume beyond this frame. While the pace is slowing down, this is already its
   * lower target.
   */
  readonly lastingFactor: number;
  /** Whether Play is hurrying through a wait for the next stop. */
  readonly isInWait: boolean;
  /** A function that returns true once the messages in flight need a lower pace. Null if messages set no limit. */
  readonly mustBrake: (() => boolean) | null;
}

/** What the pace depends on, besides the session's state. */
export interface PlaybackPaceInput {
  readonly isDriven: boolean;
  /** The runs that determine the pace. The slowest of them sets it. */
  readonly pacesetters: readonly Run[];
  readonly unreadMillis: () => number;
  /** The moment at which Play stops by itself. */
  readonly planned: { readonly atMicros: Micros; readonly awaitsCaption: boolean } | null;
}

/** Eases Play's pace from frame to frame, within the limits of `pace.ts` and `speed-limit.ts`. */
export class PlaybackPacer {
  #factor = 1;
  #limits = [new MessageSpeedLimiter(), new MessageSpeedLimiter()] as const;

  /** Forgets which messages have been seen, so that none counts as a retransmission. */
  forgetMessages(): void {
    this.#limits = [new MessageSpeedLimiter(), new MessageSpeedLimiter()];
  }

  /** Moves the pace towards its target over `millis` of real time, and returns it. */
  adjust(run: Run, state: SessionState, input: PlaybackPaceInput, millis: number): PlaybackPace {
    const { hasConstantSpeed, speed } = state;
    const { isDriven, pacesetters, planned, unreadMillis } = input;
    const isSteady = hasConstantSpeed || speed >= CONSTANT_SPEED_THRESHOLD;
    const isLimited = !isSteady && !isDriven && shortensWaitsBetweenStops(run);
    const slowest = (factorOf: (run: Run) => number): number =>
      Math.min(...pacesetters.map(factorOf));
    const limit = (): number =>
      slowest((each) => this.#limits[each === run ? 0 : 1].factorOf(each));
    const wantedBy = (each: Run): number =>
      Math.max(
        targetPlaybackSpeed(clusterActivityLevelOf(each), speed) / speed,
        isLimited ? waitSpeedUp(each, planned?.atMicros) : 1,
      );
    const wanted = isSteady ? 1 : slowest(wantedBy);
    const eased = isSteady ? 1 : easePlaybackSpeed(this.#factor, wanted, millis);
    const pauseMicros = planned?.awaitsCaption ? planned.atMicros : undefined;
    const factor = isLimited
      ? Math.min(
          eased,
          limit(),
          slowest(maxSpeedUpForTimerRace),
          maxSpeedUpForReading(run, unreadMillis(), pauseMicros),
        )
      : eased;
    this.#factor = factor;
    return {
      factor,
      lastingFactor: Math.min(factor, wanted),
      isInWait: isLimited && factor === eased && eased > ROUTINE_TRAFFIC_SPEED_UP,
      mustBrake: isLimited ? () => limit() < factor : null,
    };
  }
}
