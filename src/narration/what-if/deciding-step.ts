import { formatServers } from '../../kit/presentation/words.ts';
import { isRead } from '../../sim/clients/operation.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { lastStepOfStop, type NarrationStop } from '../model/stop.ts';
import { listRunStops } from '../stops/stops.ts';
import { advanceToEnding } from './baseline.ts';
import { claimsWithoutLookahead } from './plots/judge.ts';
import type { DecidingStepRequest } from './table.ts';

/**
 * Finds the first phase in `steps` that occurs, and returns its last stop (captioned moment). For the name `fault`, it
 * returns the first fault instead.
 */
const findNamed = (
  stops: readonly NarrationStop[],
  steps: readonly string[],
): NarrationStop | undefined =>
  steps.flatMap(
    (id) =>
      stops.filter(({ kind, phase }) => (phase?.id ?? kind) === id).at(id === 'fault' ? 0 : -1) ??
      [],
  )[0];

/**
 * Chooses the deciding step when the protocol names none: the violation, the first decision by a quorum, the last
 * phase, or the fault. A run with a read gets only a violation, since its final caption explains the read.
 */
const findUnnamed = (run: Run, stops: readonly NarrationStop[]): NarrationStop | undefined => {
  const violation = stops.find(({ kind }) => kind === 'violated');
  if (violation || run.operations.some(({ operation }) => isRead(operation.kind))) return violation;
  return (
    stops.find(({ phase, proof }) => phase && proof) ??
    stops.findLast(({ phase }) => phase) ??
    stops.find(({ action }) => action)
  );
};

/**
 * For an election, returns a sentence that says which servers have the write at that moment. The election affects the
 * write only through those servers.
 */
const describeHolders = (
  run: Run,
  phases: Phases<never>,
  { atMicros, kind }: NarrationStop,
): string => {
  if (kind !== 'elected') return '';
  run.seekTo(atMicros);
  const holders = claimsWithoutLookahead(run, phases).fates[0]?.result.holders?.running;
  if (holders === undefined) return '';
  return ` At that moment, ${holders.length === 0 ? 'no running server has' : formatServers(holders, 'has', 'have')} the write.`;
};

/**
 * Returns the caption of the step that decided a run, preferably one after the fault. Returns null if only the final
 * caption explains the result.
 */
export const findDecidingStepCaption = async (
  protocol: Protocol,
  { steps, trial }: DecidingStepRequest,
): Promise<string | null> => {
  const { faultAtMicros, scenario } = trial;
  const { phases } = await loadNarrator(protocol);
  const run = Run.start(protocol, scenario);
  run.advanceTo(scenario.script.at(-1)?.atMicros ?? faultAtMicros);
  advanceToEnding(run);
  const firstEvent = run.interventions.find(({ atMicros }) => atMicros > 0)?.index ?? 0;
  const stops = listRunStops(run)
    .map(lastStepOfStop)
    .filter(({ event }) => event >= firstEvent);
  const later = stops.filter(
    ({ action, atMicros }) => atMicros > faultAtMicros || (action && atMicros === faultAtMicros),
  );
  const step =
    steps.length > 0
      ? (findNamed(later, steps) ?? findNamed(stops, steps))
      : findUnnamed(run, later);
  return step ? `${step.text}${describeHolders(run, phases, step)}` : null;
};
