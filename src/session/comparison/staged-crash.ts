import { narratedOutcomesOf } from '../../narration/index.ts';
import type { Run } from '../../sim/run/run.ts';
import type { ComparedRunStop } from './steps.ts';

/**
 * Rewrites the captions of a crash that interrupts a broadcast. To do that in any protocol, a comparison cuts the
 * sender's outgoing links, and heals them as it crashes. The new captions describe the interrupted broadcast instead of
 * the cuts.
 */
export const describeSimulatedInterruption = (
  run: Run,
  stops: readonly ComparedRunStop[],
): readonly ComparedRunStop[] => {
  const faults = narratedOutcomesOf(run).filter(
    ({ action, atMicros }) => atMicros > 0 && action && action.intervention.kind !== 'operation',
  );
  const index = faults.findIndex(({ action }) => action?.intervention.kind === 'kill');
  const [cut, crash, heal] = [faults[0], faults[index], faults[index + 1]];
  if (crash?.action?.intervention.kind !== 'kill' || heal?.action?.intervention.kind !== 'heal')
    return stops;
  const { node } = crash.action.intervention;
  const cuts = faults.slice(0, index);
  const isMuted =
    cuts.every(({ atMicros }) => atMicros === cut?.atMicros) &&
    cuts.some(
      ({ action }) => action?.intervention.kind === 'cut' && action.intervention.from === node,
    );
  if (!isMuted || heal.atMicros !== crash.atMicros) return stops;
  const texts = new Map([
    [
      cut?.atMicros,
      `A crash is about to interrupt ${node}’s broadcast: from now on, its messages reach no other server.`,
    ],
    [crash.atMicros, `${crash.action.sentence} ${heal.action.consequence}`.trimEnd()],
  ]);
  return stops.map((stop) => ({ ...stop, text: texts.get(stop.atMicros) ?? stop.text }));
};
