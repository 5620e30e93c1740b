import type { StoreApi } from 'zustand';
import { isLookaheadPending, nextStopTimeMicros } from '../../narration/index.ts';
import { readClock } from '../../runtime/clock.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { prefersReducedMotion } from '../page/reduced-motion.ts';
import type { SessionState } from '../state.ts';
import type { ViolationPredictor } from '../verdicts/violation-predictor.ts';
import type { PairClockLink } from './clock-link.ts';
import {
  CONSTANT_SPEED_THRESHOLD,
  isWaitingForNarration,
  ROUTINE_TRAFFIC_SPEED_UP,
} from './pace.ts';
import type { PlaybackPace } from './pacer.ts';
import type { PlayerActor } from './player.ts';
import { TrajectoryHolder, type TrajectoryInputs } from './trajectory.ts';
import { NO_MESSAGES, UpcomingMessagePredictor } from './upcoming-messages.ts';

/**
 * The most messages in flight for which the clock publishes a trajectory (its predicted course, which the compositor
 * animates). With more, a compositor layer for each message costs more than it saves.
 */
const MAX_STEERED_MESSAGES = 60;

/** Play's current pace, and the time up to which it may continue. */
export interface PlaybackDestination {
  readonly pace: PlaybackPace;
  /** The runs that determine the pace. The slowest of them sets it. */
  readonly pacesetters: readonly Run[];
  /**
   * The time at which Play must stop or choose a new pace: the next stop, the last time whose captions are known, or
   * the end of the run.
   */
  readonly lastMicros: number;
  /** True if Play jumps from stop to stop, which no trajectory can describe. */
  readonly isLeaping: boolean;
}

/**
 * Returns true if the run can safely be copied to look ahead. A user's code may keep state that simulating a copy would
 * disturb.
 */
const mayCopy = ({ protocol }: Run): boolean =>
  Boolean(protocol.builtInId) && !('submission' in protocol);

/** Returns the last time at which a message is in flight, or infinity if it is not in flight now. */
export const lastInFlightMicros = ({ world }: Run, id: string): number => {
  const message = world.messages().find((each) => messageIdOf(each) === id);
  return message ? (message.diesAtMicros ?? message.arrivesAtMicros) - 1 : Number.POSITIVE_INFINITY;
};

/**
 * Publishes the clock's trajectory: its predicted course, along which the stage animates without waiting for frames.
 * Also tracks how far ahead of the run the stage may therefore be.
 */
export class TrajectoryPublisher {
  readonly helm: TrajectoryHolder;
  readonly #store: StoreApi<SessionState>;
  readonly #player: PlayerActor;
  readonly #clockLink: () => PairClockLink;
  #scouting: { readonly basis: TrajectoryInputs; readonly scout: UpcomingMessagePredictor } | null =
    null;
  #lookout: ViolationPredictor | null = null;
  #loading: Promise<void> | null = null;

  /** `isTakenOver` returns true while a seek or an animation such as Next moves the run in place of the clock. */
  constructor(
    store: StoreApi<SessionState>,
    player: PlayerActor,
    clockLink: () => PairClockLink,
    isTakenOver: () => boolean,
  ) {
    this.#store = store;
    this.#player = player;
    this.#clockLink = clockLink;
    this.helm = new TrajectoryHolder(() => {
      const { run } = store.getState();
      const { context, value } = player.getSnapshot();
      const isOn = value === 'playing' && run !== null && !clockLink().isFollower;
      const isFree = isOn && !isTakenOver() && !isWaitingForNarration(run);
      const mode = isFree ? 'free' : isOn ? 'held' : 'off';
      return { run, scenario: run?.scenario, jumpCount: context.jumpCount, mode };
    });
  }

  /** Whether this session's clock is moving the run by itself. */
  get isFreeRunning(): boolean {
    return this.helm.currentBasis().mode === 'free';
  }

  /** The messages that the run is about to send, whose animations are prepared in advance. */
  get upcoming(): readonly MessageInFlight[] {
    return this.#scouting?.basis === this.helm.currentBasis()
      ? this.#scouting.scout.messages
      : NO_MESSAGES;
  }

  /**
   * Returns the virtual time up to which the stage may already have drawn. The run must advance to it before changing
   * or stopping, or the stage would jump backwards.
   */
  shownUntilMicros(): number {
    return Math.max(this.helm.reachMicros(readClock()), this.upcoming.at(-1)?.sentAtMicros ?? 0);
  }

  /**
   * Publishes the trajectory from the player's position. If `frameMillis`, the frame's timestamp, is null, clears the
   * trajectory instead.
   */
  steer(run: Run, leg: PlaybackDestination, frameMillis: number | null): void {
    if (!this.isFreeRunning) return;
    if (frameMillis === null || prefersReducedMotion()) {
      this.helm.steer(null);
      this.#scouting = null;
      return;
    }
    const basis = this.helm.currentBasis();
    if (this.#scouting?.basis !== basis)
      this.#scouting = { basis, scout: new UpcomingMessagePredictor() };
    const { scout } = this.#scouting;
    const state = this.#store.getState();
    const { positionMicros, speed, strideSpeed } = this.#player.getSnapshot().context;
    const runs = leg.pacesetters;
    const flying = runs.reduce((sum, { world }) => sum + world.messages().length, 0);
    // Publish no moving trajectory in these cases. From `CONSTANT_SPEED_THRESHOLD` upwards, a message arrives within a few
    // frames anyway.
    if (flying > MAX_STEERED_MESSAGES || speed >= CONSTANT_SPEED_THRESHOLD || leg.isLeaping) {
      this.helm.stand();
      scout.predictUntil(run, null);
      return;
    }
    const { isInWait, lastingFactor } = leg.pace;
    // End the trajectory where a silence or a hurried wait ends, so that a late frame cannot continue at that high
    // speed. A disk write is too short to count as a silence.
    const isSilent = flying === 0 && lastingFactor > ROUTINE_TRAFFIC_SPEED_UP;
    const turns = runs.map((each) => {
      if (!isSilent && !isInWait) return null;
      // While the lookahead is running, use the next event. Asking for the next stop would force the lookahead to
      // finish in this frame.
      return isSilent || isLookaheadPending(each)
        ? each.world.nextEventMicros()
        : nextStopTimeMicros(each);
    });
    const untilMicros = Math.min(
      leg.lastMicros,
      ...turns.filter((micros) => micros !== null),
      this.#clearUntilMicros(run),
      // The message under the pointer must still be there when it is pressed.
      state.hover?.kind === 'message' ? lastInFlightMicros(run, state.hover.id) : leg.lastMicros,
    );
    const rate = 1_000 * (strideSpeed ?? speed * lastingFactor);
    this.helm.steer({ atMillis: frameMillis, micros: positionMicros, rate, untilMicros });
    // A pair prepares no messages in advance, because the messages of both clusters must start moving together.
    const scouts = mayCopy(run) && !this.#clockLink().isLinked && !isInWait;
    scout.predictUntil(run, scouts ? this.helm.leadMicros : null);
  }

  /** Loads the code that looks ahead for violations. Until it has loaded, every trajectory ends at the next event. */
  load(): Promise<void> {
    this.#loading ??= import('../verdicts/violation-predictor.ts').then(
      ({ ViolationPredictor }) => {
        this.#lookout = new ViolationPredictor();
      },
      (error: unknown) => reportError(error),
    );
    return this.#loading;
  }

  /** Returns a time before which no violation pauses Play. */
  #clearUntilMicros(run: Run): number {
    return Math.max(
      run.world.nextEventMicros() ?? Number.POSITIVE_INFINITY,
      this.#lookout?.clearUntilMicros(run, mayCopy(run)) ?? 0,
    );
  }
}
