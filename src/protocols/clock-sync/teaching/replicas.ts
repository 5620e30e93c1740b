import { type Copy, defineCopies, plainHoldings, statusCopy } from '../../../kit/internal.ts';
import { formatOffset } from '../algorithm/clock.ts';
import { clockNode } from '../algorithm/node.ts';
import { isTimeServer, type Server } from '../algorithm/state.ts';

/** Returns what a server has done to its clock. */
export const clockCopy = ({ lastCorrectionMicros, self }: Server): Copy => {
  if (isTimeServer(self.id, self.parameters)) return statusCopy('clock', 'reference');
  if (lastCorrectionMicros === null) return statusCopy('clock', 'uncorrected');
  const offset = formatOffset(lastCorrectionMicros);
  return { ...statusCopy('clock', `moved ${offset}`), shortLabel: offset };
};

/** A server cannot know its error, so it shows its last correction. */
export const copyPresentation = defineCopies(clockNode, {
  held: (server) => plainHoldings(clockCopy(server)),
});
