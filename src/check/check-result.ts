import type { OperationRecord } from '../sim/clients/operation.ts';
import type { OperationId } from '../sim/data/identifiers.ts';
import type { Micros } from '../sim/data/time.ts';
import type { EvidencePlace } from '../sim/protocol/monitor.ts';
import type { CriterionVerdict } from './verdict.ts';

/** A checker's verdict on a run without its witness, small enough to send from a worker. */
export type CheckResult =
  | Pick<Extract<CriterionVerdict, { readonly kind: 'holds' }>, 'kind' | 'evidence'>
  | {
      readonly kind: 'violated';
      readonly sentence: string;
      /** The operations that cannot be explained together. */
      readonly operations: readonly OperationId[];
      /** The event that revealed the violation; null if no single event did. */
      readonly atEvent: number | null;
      readonly atMicros: Micros;
      /** A condition outside every guarantee that explains the violation, as a clause. */
      readonly excuse?: string;
      /** For divergence: two replicas that differ, with the key if it is known. */
      readonly at?: readonly EvidencePlace[];
    }
  /** For Durability: `pending` is a clause on what later events must decide. */
  | { readonly kind: 'undecided'; readonly pending: string }
  | Extract<CriterionVerdict, { readonly kind: 'undecided' | 'doesNotApply' }>;

type Completion = Pick<OperationRecord, 'id' | 'completedAtMicros' | 'completedByEvent'>;

/** Converts a checker's verdict, locating a violation at the reply that revealed it. */
export const toCheckResult = (
  verdict: CriterionVerdict,
  completions: readonly Completion[] = [],
): CheckResult => {
  if (verdict.kind === 'holds') {
    const { evidence } = verdict;
    return { kind: 'holds', ...(evidence && { evidence }) };
  }
  if (verdict.kind !== 'violated') return verdict;
  const { at, excuse, firstBrokenAtMicros: atMicros, operations, sentence } = verdict;
  const simultaneous = completions.filter(
    ({ completedAtMicros }) => completedAtMicros === atMicros,
  );
  const involved = simultaneous.filter(({ id }) => operations.includes(id));
  const events = (involved.length > 0 ? involved : simultaneous).flatMap(
    ({ completedByEvent }) => completedByEvent ?? [],
  );
  const atEvent = events.length === 0 ? null : Math.max(...events);
  return {
    kind: 'violated',
    sentence: `${sentence}.`,
    operations,
    atEvent,
    atMicros,
    ...(at && { at }),
    ...(excuse !== undefined && { excuse }),
  };
};
