import { resultText } from '../../../kit/presentation/words.ts';
import type { HistoryCheckReply } from '../../../session/verdicts/messages.ts';
import { type OperationRecord, operationText } from '../../../sim/clients/operation.ts';
import { countBelow } from '../../../sim/data/bisect.ts';
import type { NodeId, OperationId } from '../../../sim/data/identifiers.ts';

/** One operation as a bar from its invocation to its response. */
export interface ClientOperationBar {
  readonly id: OperationId;
  /** Its index among the run's operations. */
  readonly place: number;
  readonly client: NodeId;
  readonly fromMicros: number;
  /** When the response arrived. For a pending operation, the end of the time simulated so far. */
  readonly toMicros: number;
  readonly outcome: OperationRecord['outcome'];
  readonly record: OperationRecord;
  /** True if the operation is part of the consistency violation that is shown. */
  readonly violates: boolean;
  /** The event to seek to: its response, or its invocation while it is pending. */
  readonly event: number;
}

/** The violation to highlight among the operations. */
export interface ShownViolation {
  readonly sentence: string;
  readonly operations: readonly OperationId[];
  readonly atEvent: number;
  readonly atMicros: number;
}

/** Returns the first violation of the strongest criterion that is currently violated. */
export const shownViolation = (
  judged: HistoryCheckReply | null,
  eventCount: number,
): ShownViolation | null => {
  for (const verdict of judged?.verdicts ?? []) {
    if (verdict.kind === 'violated' && verdict.atEvent !== null && verdict.atEvent < eventCount)
      return { ...verdict, atEvent: verdict.atEvent };
  }
  return null;
};

/** Returns an operation's linearization point by its index, or null if unknown. */
export const linearizationPointOf = (
  judged: Pick<HistoryCheckReply, 'effectPlaces' | 'effectMicros'> | null,
  place: number,
): number | null => {
  if (judged === null) return null;
  const { effectPlaces, effectMicros } = judged;
  const index = countBelow(effectPlaces, place);
  return effectPlaces[index] === place ? (effectMicros[index] ?? null) : null;
};

/** Returns bars for the operations that overlap a time range. Operations must be sorted by invocation. */
export const operationBars = (
  operations: readonly OperationRecord[],
  { startMicros, endMicros, knownUntilMicros }: Stretch,
  violation: ShownViolation | null,
): readonly ClientOperationBar[] => {
  const bars: ClientOperationBar[] = [];
  const violating = new Set(violation?.operations);
  for (const [place, record] of operations.entries()) {
    const { id, client, invokedAtMicros, completedAtMicros, outcome } = record;
    if (invokedAtMicros > endMicros) break;
    const toMicros = completedAtMicros ?? Math.max(invokedAtMicros, knownUntilMicros);
    if (toMicros < startMicros) continue;
    bars.push({
      id,
      place,
      client,
      fromMicros: invokedAtMicros,
      toMicros,
      outcome,
      record,
      violates: violating.has(id),
      event: record.completedByEvent ?? record.invokedByEvent,
    });
  }
  return bars;
};

interface Stretch {
  readonly startMicros: number;
  readonly endMicros: number;
  /** The end of the simulated time, to which pending operations extend. */
  readonly knownUntilMicros: number;
}

/** Formats a bar's label: `put x=7`, `get x → 7`. */
export const operationBarLabel = ({ operation, outcome, result }: OperationRecord): string => {
  const asked = operationText(operation);
  if (outcome === 'fail') return `${asked} ✗`;
  if (outcome === 'unknown') return `${asked} ?`;
  return result === null || result.kind === 'done' ? asked : `${asked} → ${resultText(result)}`;
};
