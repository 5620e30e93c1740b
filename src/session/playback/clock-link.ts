import type { Run } from '../../sim/run/run.ts';
import type { FrameLag } from './frame-lag.ts';
import type { CatchUpOptions, ReadonlyClockTrajectory } from './trajectory.ts';

/** The link between a session's clock and the other cluster of a pair. The first cluster keeps the time for both. */
export interface PairClockLink {
  readonly isLinked: boolean;
  /** True in the second cluster, which never advances by itself. */
  readonly isFollower: boolean;
  /** Returns the run of the cluster that follows this clock. */
  readonly secondRun: () => Run | undefined;
  /** Returns the runs that determine the pace of Play. The slowest of them sets it. */
  readonly pacesetters: (own: Run) => readonly Run[];
  /** Brings the second cluster to the time of the first, and draws it. */
  readonly frame: (elapsedMillis: number, strain: FrameLag) => void;
  readonly isBusy: () => boolean;
  /** Replaces Next and Back: goes to the neighbouring stop of either cluster. Returns false if there is none. */
  readonly step?: (direction: 'next' | 'back') => boolean;
  /** In the second cluster, returns the first cluster's clock while both are at the same time. Otherwise null. */
  readonly leaderBearing: () => ReadonlyClockTrajectory | null;
  /** Advances the first cluster to the time that its stage has already shown. */
  readonly catchUpLeader: (options: CatchUpOptions) => void;
  /** Advances the second cluster to the time that the first has reached after catching up. */
  readonly catchUpFollower: () => void;
}

const doNothing = (): void => {};

/** The link of a cluster that is alone. */
export const UNLINKED_CLOCK: PairClockLink = {
  isLinked: false,
  isFollower: false,
  secondRun: () => undefined,
  pacesetters: (own) => [own],
  frame: doNothing,
  isBusy: () => false,
  leaderBearing: () => null,
  catchUpLeader: doNothing,
  catchUpFollower: doNothing,
};
