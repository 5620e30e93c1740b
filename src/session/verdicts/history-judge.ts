import { toCheckResult } from '../../check/check-result.ts';
import { findLostWrites } from '../../check/durability/lost-writes.ts';
import { requireEvidence } from '../../check/evidence.ts';
import { type HistoryOperation, historyUntil, stillOpen } from '../../check/history.ts';
import { CRITERIA, createHistoryJudge, type HistoryJudge } from '../../check/judge.ts';
import { isDataOperation, NO_SINGLE_KEY } from '../../check/run/run-history.ts';
import type { Micros } from '../../sim/data/time.ts';
import { invariant } from '../../sim/scenario/errors.ts';
import type {
  HistoryCheckReply,
  HistoryCheckRequest,
  HistoryVerdict,
  OperationWithEvents,
  RunId,
} from './messages.ts';

/** The search budget of a live verdict, in steps. Beyond it the verdict is undecided. */
const BUDGET_STEPS = 300_000;

type Question = Extract<HistoryCheckRequest, { kind: 'judge' }>;

/** The checker's state for one run. */
interface Case {
  operations: OperationWithEvents[];
  /** The operations in the checker's format. Null after a change, until they are rebuilt. */
  history: readonly HistoryOperation[] | null;
  readonly judge: HistoryJudge;
}

/** Checks the histories of several runs from incremental updates. Runs in the worker. */
export class IncrementalHistoryChecker {
  readonly #cases = new Map<RunId, Case>();

  /** Handles a message, and returns the verdicts if it asks for them. */
  take(message: HistoryCheckRequest): HistoryCheckReply | null {
    switch (message.kind) {
      case 'learn':
        this.#learn(message);
        return null;
      case 'judge':
        return this.#judge(message);
      case 'forget':
        this.#cases.delete(message.run);
        return null;
    }
  }

  #case(run: RunId): Case {
    const known = this.#cases.get(run);
    if (known !== undefined) return known;
    const opened: Case = {
      operations: [],
      history: null,
      judge: createHistoryJudge({ budgetSteps: BUDGET_STEPS, explainSteps: BUDGET_STEPS }),
    };
    this.#cases.set(run, opened);
    return opened;
  }

  #learn({ run, length, changes }: Extract<HistoryCheckRequest, { kind: 'learn' }>): void {
    const known = this.#case(run);
    known.operations.length = Math.min(known.operations.length, length);
    for (const { place, operation } of changes) known.operations[place] = operation;
    invariant(known.operations.length === length, 'An incremental update is missing an operation.');
    known.history = null;
  }

  #judge(question: Question): HistoryCheckReply {
    const known = this.#case(question.run);
    const { operations } = known;
    const answer = (
      verdicts: readonly HistoryVerdict[],
      lostWrites = 0,
      effects: ReadonlyMap<string, Micros> = new Map(),
    ): HistoryCheckReply => {
      const places = operations.flatMap(({ operation }, place) =>
        operation !== null && effects.has(operation.id) ? [place] : [],
      );
      return {
        kind: 'judged',
        run: question.run,
        question: question.question,
        eventCount: question.eventCount,
        verdicts,
        lostWrites,
        effectPlaces: Uint32Array.from(places),
        effectMicros: Float64Array.from(
          places,
          (place) => effects.get(operations[place]?.operation?.id ?? '') ?? 0,
        ),
      };
    };
    const unfit = operations.some(
      ({ operation, invokedByEvent }) => operation === null && invokedByEvent < question.eventCount,
    );
    if (unfit) {
      return answer(
        CRITERIA.map((criterion) => ({ criterion, kind: 'doesNotApply', reason: NO_SINGLE_KEY })),
      );
    }
    const history = historyFor(known, question).filter(isDataOperation);
    const { verdicts } = known.judge.judge(history, question.nowMicros);
    const seen = historyUntil(history, question.nowMicros);
    const linearizable = verdicts.linearizable;
    return answer(
      CRITERIA.flatMap((criterion) => {
        const verdict = verdicts[criterion];
        return verdict === undefined
          ? []
          : [
              {
                criterion,
                ...toCheckResult(requireEvidence(criterion, verdict, seen), operations),
              },
            ];
      }),
      findLostWrites(seen).length,
      linearizable?.kind === 'holds'
        ? new Map(linearizable.effects.map(({ id, atMicros }) => [id, atMicros]))
        : new Map(),
    );
  }
}

/**
 * Returns the history to check. The checker itself ignores later events, and its cache works best
 * if the history changes little. Only events at the current instant that have not happened yet are
 * removed here.
 */
const historyFor = (
  known: Case,
  { eventCount, nowMicros }: Question,
): readonly HistoryOperation[] => {
  known.history ??= known.operations.flatMap(({ operation }) =>
    operation === null ? [] : [operation],
  );
  const isAhead = ({
    invokedAtMicros,
    completedAtMicros,
    invokedByEvent,
    completedByEvent,
  }: OperationWithEvents): boolean =>
    (invokedAtMicros <= nowMicros && invokedByEvent >= eventCount) ||
    (completedAtMicros !== null &&
      completedAtMicros <= nowMicros &&
      completedByEvent !== null &&
      completedByEvent >= eventCount);
  if (!known.operations.some(isAhead)) return known.history;
  return known.operations.flatMap((each) => {
    const { operation, invokedByEvent } = each;
    if (operation === null || invokedByEvent >= eventCount) return [];
    return [isAhead(each) ? stillOpen(operation) : operation];
  });
};
