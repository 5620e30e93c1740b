/** The labels along a dial for network loss or delay. */

import { formatDuration } from '../../kit/presentation/words.ts';
import { uncapitalised } from '../../scenario/wording.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { formatLossProbability } from '../text/degradation.ts';
import { firstExceededTimeoutOf } from './limit.ts';
import { currentDialStrengthOf, dialStrengthsOf, type NetworkFaultDial } from './strength.ts';

/** Formats a dial's strength: `+150 ms`, `30%`. With `isBrief`, a delay has no `+` or `ms`. */
export const formatDialStrength = (
  axis: NetworkFaultDial['axis'],
  strength: number,
  isBrief = false,
): string => {
  if (axis === 'loss') return formatLossProbability(strength);
  if (isBrief && strength < 1_000_000) return `${Math.round(strength / 1_000)}`;
  return strength === 0 ? '+0 ms' : `${isBrief ? '' : '+'}${formatDuration(strength)}`;
};

/** The marker on a delay dial at the point from which the delay can exceed a timeout. */
interface Mark {
  /** The index of the first snap point beyond the marker. */
  readonly snapPoint: number;
  /** True if the marker's text is shown before it, because there is no room after it. */
  readonly isBefore: boolean;
  readonly isAssumed: boolean;
  readonly text: string;
  readonly brief: string;
}

/** Returns a dial's timeout marker, or null if no snap point exceeds a timeout. */
export const dialTimeoutMarkOf = (run: Run, { axis, ends }: NetworkFaultDial): Mark | null => {
  const limit = firstExceededTimeoutOf(run.protocol, run.scenario);
  if (!limit || axis === 'loss' || !ends.every(isServerId)) return null;
  const { extraMicros, isAssumed, label, micros, tripMicros } = limit;
  const commonMicros = ends.length > 0 ? currentDialStrengthOf(run, { axis, ends: [] }) : 0;
  const strengths = dialStrengthsOf(run.scenario, axis);
  const snapPoint = strengths.findIndex((each) => each + commonMicros > extraMicros);
  if (snapPoint < 0) return null;
  const isBefore = snapPoint > strengths.length / 2;
  const wait =
    micros === tripMicros ? 'a round trip' : micros < tripMicros ? 'a message' : 'an exchange';
  const claim = isBefore ? `Up to here, ${wait} fits in` : `From here, ${wait} can outlast`;
  return {
    snapPoint,
    isBefore,
    isAssumed,
    text: `${claim} the ${uncapitalised(label)} (${formatDuration(micros)})${isAssumed ? ', on which safety depends' : ''}`,
    brief: `${label}: ${formatDuration(micros)}`,
  };
};
