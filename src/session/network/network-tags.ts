import {
  listServerAndLinkDialSettings,
  type NetworkFaultDial,
  nameDialLinks,
} from '../../narration/dial.ts';
import {
  abbreviateDegradation,
  describeDegradation,
  formatDegradation,
} from '../../narration/text.ts';
import { capitalised } from '../../scenario/wording.ts';
import type { Run } from '../../sim/run/run.ts';
import { listLinkFaults, networkFaultOf } from './link-faults.ts';

/** The tag that says what is wrong with the network, and the dial that it opens. */
interface Tag {
  readonly dial: NetworkFaultDial;
  readonly text: string;
  readonly tip: string;
}

const areDelaysExact = (run: Run): boolean =>
  listLinkFaults(run).every((each) => each.leastExtraMicros === each.extraDelayMicros);

/** Lists every slow or lossy part of the network with its strength: `n3’s links: 150 ms slower`. */
export const listNetworkFaults = (run: Run): readonly string[] => {
  const common = networkFaultOf(run);
  return [
    ...(common ? [`All links: ${formatDegradation(common)}`] : []),
    ...listServerAndLinkDialSettings(run).map(
      (turn) =>
        `${nameDialLinks(turn)}: ${formatDegradation({ [turn.axis]: turn.strength }, areDelaysExact(run))}`,
    ),
  ];
};

/**
 * Returns the tag for the network's faults, or null if there are none. It describes the fault of the whole network, or
 * else that of a server or link. Any further faults are counted in its text, and named in its tooltip.
 */
export const networkFaultLabelOf = (run: Run, isWide: boolean): Tag | null => {
  const tags = listServerAndLinkDialSettings(run).map(({ strength, ...dial }): Tag => {
    const fault = { [dial.axis]: strength };
    return {
      dial,
      text: `${isWide ? nameDialLinks(dial) : dial.ends.join('–')}: ${abbreviateDegradation(fault)}`,
      tip: `${nameDialLinks(dial)}: ${formatDegradation(fault, areDelaysExact(run))}.`,
    };
  });
  const common = networkFaultOf(run);
  if (common)
    tags.unshift({
      dial: { axis: common.extraDelayMicros ? 'extraDelayMicros' : 'loss', ends: [] },
      text: capitalised(isWide ? formatDegradation(common) : abbreviateDegradation(common)),
      tip: `Until you press Heal, ${describeDegradation(common)}.`,
    });
  const [first, ...others] = tags;
  if (first === undefined) return null;
  return {
    dial: first.dial,
    text: others.length > 0 ? `${first.text} (+${others.length})` : first.text,
    tip: `${tags.map(({ tip }) => tip).join(' ')} Click to adjust.`,
  };
};
