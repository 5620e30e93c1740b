import { pageSession } from '../../../session/store.ts';
import type { Contrast } from '../../../sim/protocol/figure.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';

/** Opens two runs of a protocol side by side. */
export const openSideBySideRuns = (
  protocol: Protocol,
  { title, about, sides: [left, right] }: Contrast,
): void => {
  pageSession.compare({
    title,
    about,
    protocol,
    sides: [left, right],
    untilMicros: Math.max(left.scenario.untilMicros, right.scenario.untilMicros),
  });
};
