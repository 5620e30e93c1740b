import { valuesStoredWith } from '../../check/durability/stored-values.ts';
import { resultText } from '../../kit/presentation/words.ts';
import { lastStepOfStop, type NarrationStop } from '../../narration/model/stop.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { ExperimentResult } from '../../sim/protocol/free-play.ts';
import type { Run } from '../../sim/run/run.ts';

/** Returns the running servers whose replica holds a value for a key. */
export const serversHoldingValue = (
  { protocol, world }: Run,
  key: string,
  value: string,
): readonly NodeId[] =>
  world.nodeIds.filter(isServerId).filter((id) => {
    const { state, status } = world.node(id);
    const { stores, replica } = protocol.describeNode(state);
    return status === 'up' && valuesStoredWith(stores ?? replica, key).has(value);
  });

const replyOf = ({ outcome, result }: OperationRecord): string => {
  if (outcome !== 'ok' || result === null || result.kind === 'done') return outcome;
  return result.kind === 'value' && result.value === null ? 'none' : resultText(result);
};

/** Measures, up to the moment shown, the parts of a result that `expected` states. */
export const measureExperimentResult = (
  run: Run,
  shown: readonly NarrationStop[],
  expected: ExperimentResult,
): ExperimentResult => {
  const from = run.interventions.find(({ atMicros }) => atMicros > 0);
  const emitted = new Set(
    [...run.records.between(from?.index ?? 0, run.eventCount)].flatMap(({ effects }) =>
      effects.flatMap((effect) => (effect.kind === 'note' ? [effect.id] : [])),
    ),
  );
  const { answer, stops, notes, withoutNotes, replies, copies, violates } = expected;
  const isViolated = (id: string): boolean =>
    run.broken.some(({ atEvent, monitor }) => monitor.id === id && atEvent < run.eventCount);
  const countCopies = (write: string): [string, number] => {
    const [key = '', value = ''] = write.split('=');
    return [write, serversHoldingValue(run, key, value).length];
  };
  const answered = shown.at(-1)?.ending?.claims.find(({ source }) => source === 'answer');
  return {
    ...(answer && answered && { answer: answered.kind }),
    ...(stops && {
      stops: stops.filter((id) => shown.some((stop) => lastStepOfStop(stop).phase?.id === id)),
    }),
    ...(notes && { notes: notes.filter((id) => emitted.has(id)) }),
    ...(withoutNotes && { withoutNotes: withoutNotes.filter((id) => !emitted.has(id)) }),
    ...(replies && { replies: run.operations.map(replyOf) }),
    ...(copies && { copies: Object.fromEntries(Object.keys(copies).map(countCopies)) }),
    ...(violates && { violates: violates.filter(isViolated) }),
  };
};
