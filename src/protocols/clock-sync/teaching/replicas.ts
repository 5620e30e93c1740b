import { type Copy, defineCopies, plainHoldings, statusCopy } from '../../../kit/internal.ts';
import { formatOffset, readClock } from '../algorithm/clock.ts';
import { clockNode } from '../algorithm/node.ts';
import { isTimeServer, type Server, SOURCE } from '../algorithm/state.ts';

/** Returns what a server has done to its clock. */
export const clockCopy = ({ lastCorrectionMicros, self }: Server): Copy => {
  if (isTimeServer(self.id, self.parameters)) return statusCopy('clock', 'reference');
  if (lastCorrectionMicros === null) return statusCopy('clock', 'uncorrected');
  const offset = formatOffset(lastCorrectionMicros);
  return { ...statusCopy('clock', `moved ${offset}`), shortLabel: offset };
};

/** Returns whether a server has gone a whole poll interval without a correction. */
export const isDrifting = ({ self, silentIntervals }: Server): boolean =>
  self.id !== SOURCE && silentIntervals > 1;

/** A server cannot know its error, so its chip is its last correction. The dial shows the true error. */
export const copyPresentation = defineCopies(clockNode, {
  held: (server) => {
    const { clock, givenReading, samples, self, skewMicros } = server;
    const isSource = self.id === SOURCE;
    return {
      ...plainHoldings(clockCopy(server)),
      role: isDrifting(server) ? 'Drifting' : undefined,
      instrument: {
        kind: 'clock',
        read: (hardwareMicros) => readClock(clock, hardwareMicros),
        uncertaintyMicros: isSource ? 0 : (samples[0]?.errorMicros ?? 0),
        ...(isSource && givenReading && { originMicros: skewMicros }),
      },
    };
  },
});
