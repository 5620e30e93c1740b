import { type Copy, defineCopies, plainHoldings, statusCopy } from '../../../kit/internal.ts';
import { formatOffset } from '../algorithm/clock.ts';
import { clockNode } from '../algorithm/node.ts';
import { isTimeServer, type Server } from '../algorithm/state.ts';

/** Returns what a server has done to its clock. */
export const clockCopy = ({ lastCorrectionMicros, self }: Server): Copy => {
  const correction =
    lastCorrectionMicros === null ? 'uncorrected' : `moved ${formatOffset(lastCorrectionMicros)}`;
  const label = isTimeServer(self.id, self.parameters) ? 'reference' : correction;
  return statusCopy('clock', label);
};

/** A server cannot know its error, so it shows its last correction. */
export const copyPresentation = defineCopies(clockNode, {
  held: (server) => plainHoldings(clockCopy(server)),
});
