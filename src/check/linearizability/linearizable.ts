import { memoize } from 'es-toolkit/function';
import { writtenValues } from '../durability/written-values.ts';
import {
  byObject,
  type HistoryOperation,
  historyUntil,
  inInvocationOrder,
  isWrite,
  precedesInRealTime,
  stillOpen,
} from '../history.ts';
import { firstViolationTime, relaxInTime, responseTimes, smallestSet } from '../minimal.ts';
import type {
  CheckerViolation,
  CriterionVerdict,
  EffectPoint,
  OrderEdge,
  UncheckedKey,
} from '../verdict.ts';
import { type Contradiction, findContradiction } from './contradiction.ts';
import {
  explainViolation,
  failureNamed,
  findBlame,
  nameOfKey,
  possibleValues,
  type ViolatedKey,
} from './explain.ts';
import { type SearchedOperation, type SearchResult, searchLinearization } from './linear-search.ts';
import {
  asModelled,
  EMPTY,
  type Initial,
  inferModel,
  type ModelName,
  whyNotInitial,
  whyNotInModel,
} from './models.ts';
import { isMultiKey, whyNotMultiKey } from './multi-key.ts';
import {
  judgeUniqueWrites,
  type Register,
  registerOf,
  type UniqueJudgement,
} from './unique-writes.ts';

/** A checker's model, initial value and search budgets. */
export interface CheckOptions {
  /** The model of every key. Inferred from its operations by default. */
  readonly model?: ModelName;
  /** The initial value of every key. Empty by default. */
  readonly initial?: Initial;
  /** The maximum number of search steps per key for the verdict. */
  readonly budgetSteps?: number;
  /** The maximum total number of search steps for explaining a violation. */
  readonly explainSteps?: number;
}

export const DEFAULT_BUDGET_STEPS = 1_000_000;
const DEFAULT_EXPLAIN_STEPS = 500_000;

/** The remaining steps, shared by several searches. */
export interface StepBudget {
  left: number;
}

export const explainBudget = ({
  explainSteps = DEFAULT_EXPLAIN_STEPS,
}: CheckOptions): StepBudget => ({
  left: explainSteps,
});

/** The linearizability result for one key, valid for every prefix of its history. */
export type KeyJudgement =
  | { readonly kind: 'holds'; readonly effects: () => readonly EffectPoint[] }
  | {
      readonly kind: 'violated';
      /** Returns the time of the violating response. Like the other functions here, it is lazy. */
      readonly brokenAtMicros: () => number;
      readonly violation: () => CheckerViolation;
      /**
       * Returns a witness for the history just before the violation, or null if the budget runs
       * out.
       */
      readonly effectsBefore: () => readonly EffectPoint[] | null;
    }
  | { readonly kind: 'undecided'; readonly steps: number }
  /** The key cannot be checked. */
  | { readonly kind: 'silent'; readonly reason: string };

/**
 * Checks linearizability (Herlihy and Wing 1990): every operation appears to take effect at one
 * instant between its invocation and response. The property is local, so each key is checked
 * separately against its own model.
 *
 * @param history operations in any order, with unique IDs
 */
export const judgeLinearizable = (
  history: readonly HistoryOperation[],
  options: CheckOptions = {},
): CriterionVerdict => decideLinearizable(history, options).explain();

/** A verdict whose explanation is computed on demand. */
export interface LazyVerdict {
  readonly kind: CriterionVerdict['kind'];
  readonly explain: () => CriterionVerdict;
}

/** In the first pass over the keys, each gets its budget divided by this. */
const FIRST_SHARE = 40;

/** Decides whether a history is linearizable, and computes the explanation only on demand. */
export const decideLinearizable = (
  history: readonly HistoryOperation[],
  options: CheckOptions = {},
): LazyVerdict => {
  const budget = explainBudget(options);
  const judgements = new Map<string, KeyJudgement>();
  const keys = byObject(history);
  // A quickly found violation on one key settles the verdict, however hard the other keys are.
  const most = options.budgetSteps ?? DEFAULT_BUDGET_STEPS;
  for (const budgetSteps of [most / FIRST_SHARE, most]) {
    for (const [key, operations] of keys)
      if ((judgements.get(key)?.kind ?? 'undecided') === 'undecided')
        judgements.set(key, judgeKey(operations, { ...options, budgetSteps }, budget));
    if ([...judgements.values()].some(({ kind }) => kind === 'violated')) break;
  }
  const kinds = new Set([...judgements.values()].map(({ kind }) => kind));
  const kindOf = (): CriterionVerdict['kind'] => {
    if (kinds.has('violated')) return 'violated';
    if (kinds.has('undecided')) return 'undecided';
    return kinds.has('holds') || kinds.size === 0 ? 'holds' : 'doesNotApply';
  };
  return { kind: kindOf(), explain: () => combineKeys(judgements) };
};

/** Converts one key's operations to its model, or returns the reason that none fits. */
export const fitToModel = (
  records: readonly HistoryOperation[],
  options: CheckOptions,
): { readonly model: ModelName; readonly operations: readonly HistoryOperation[] } | string => {
  const model = options.model ?? inferModel(records);
  const start = whyNotInitial(model, options.initial ?? EMPTY);
  if (start !== null) return start;
  const operations: HistoryOperation[] = [];
  const written = writtenValues(model === 'set' || model === 'append-list' ? records : []);
  for (const record of records) {
    const modelled = asModelled(model, record, written);
    const reason = whyNotInModel(model, modelled);
    if (reason !== null) return reason;
    operations.push(modelled);
  }
  return { model, operations };
};

/** Like `fitToModel`, for one key or a group of keys that are checked together. */
export const fitObject = (records: readonly HistoryOperation[], options: CheckOptions) =>
  isMultiKey(records)
    ? (whyNotMultiKey(records) ?? { model: 'key-value' as const, operations: records })
    : fitToModel(records, options);

/** Combines the keys' results: the earliest violation, else undecided, else the merged witness. */
export const combineKeys = (judgements: ReadonlyMap<string, KeyJudgement>): CriterionVerdict => {
  let earliest: Extract<KeyJudgement, { kind: 'violated' }> | null = null;
  let undecidedSteps = 0;
  const ordered: (() => readonly EffectPoint[])[] = [];
  const silent: UncheckedKey[] = [];
  for (const [key, judgement] of judgements) {
    switch (judgement.kind) {
      case 'holds':
        ordered.push(judgement.effects);
        break;
      case 'undecided':
        undecidedSteps += judgement.steps;
        break;
      case 'violated':
        if (earliest === null || judgement.brokenAtMicros() < earliest.brokenAtMicros())
          earliest = judgement;
        break;
      case 'silent':
        silent.push({ key, reason: judgement.reason });
        break;
    }
  }
  if (earliest !== null) return earliest.violation();
  if (undecidedSteps > 0) return { kind: 'undecided', steps: undecidedSteps };
  const [first] = silent;
  if (first !== undefined && silent.length === judgements.size)
    return { kind: 'doesNotApply', reason: first.reason };
  const effects = memoize(() =>
    ordered.flatMap((effectsOfKey) => effectsOfKey()).sort((a, b) => a.atMicros - b.atMicros),
  );
  // Computed lazily: for a long history the verdict alone takes half the time.
  return {
    kind: 'holds',
    get order() {
      return effects().map(({ id }) => id);
    },
    get effects() {
      return effects();
    },
    silent,
  };
};

/**
 * Checks the operations of one key.
 *
 * Registers with unique writes use the cluster algorithm, and other histories a search. For a
 * violation, it finds the shortest violating prefix by bisection (every extension of it violates
 * too), then the operation that cannot be linearized, and then a small counterexample.
 */
export const judgeKey = (
  records: readonly HistoryOperation[],
  options: CheckOptions = {},
  budget: StepBudget = explainBudget(options),
): KeyJudgement => {
  const {
    model: told = 'key-value',
    initial = EMPTY,
    budgetSteps = DEFAULT_BUDGET_STEPS,
  } = options;
  // A register with unique writes needs no model inference.
  const register = registerIn(records, told);
  const fitted =
    register === null ? fitObject(records, options) : { model: told, operations: records };
  if (typeof fitted === 'string') return { kind: 'silent', reason: fitted };
  const { model, operations } = fitted;
  const found = decide(operations, model, initial, budgetSteps, register);
  switch (found.kind) {
    case 'undecided':
      return { kind: 'undecided', steps: found.steps };
    case 'ordered':
      return { kind: 'holds', effects: memoize(() => effectsOf(operations, found.order)) };
    case 'impossible':
      return explainKey(operations, model, initial, found, budget);
  }
};

type Decision =
  | Extract<SearchResult, { kind: 'ordered' | 'undecided' }>
  | {
      readonly kind: 'impossible';
      readonly steps: number;
      /** A lower bound on the time of the violation. */
      readonly leastMicros: number;
      readonly unique: Extract<UniqueJudgement, { kind: 'violated' }> | null;
    };

/**
 * Searches for a linearization of operations that fit the model. The result indexes `operations`.
 */
const decide = (
  operations: readonly SearchedOperation[],
  model: ModelName,
  initial: Initial,
  budgetSteps: number,
  register: Register | null = registerIn(operations, model),
): Decision => {
  let steps = 0;
  let leastMicros = Number.NEGATIVE_INFINITY;
  let unique: Extract<Decision, { kind: 'impossible' }>['unique'] = null;
  for (const start of startsOf(operations, initial)) {
    const quick = register && judgeUniqueWrites(operations, start, register);
    if (quick !== null) {
      if (quick.kind === 'ordered') return { ...quick, steps };
      unique = quick;
      continue;
    }
    const indices = [...operations.keys()].filter((index) => operations[index]?.outcome !== 'fail');
    const found = searchLinearization(
      indices.map((index) => operations[index] as SearchedOperation), // in range
      model,
      budgetSteps - steps,
      start,
    );
    steps += found.steps;
    if (found.kind === 'ordered')
      return { ...found, order: found.order.map((index) => indices[index] ?? 0) };
    if (found.kind === 'undecided') return { kind: 'undecided', steps };
    leastMicros = Math.max(leastMicros, found.leastMicros);
  }
  return { kind: 'impossible', steps, leastMicros, unique };
};

const TELLS_WRITES: ReadonlySet<ModelName> = new Set([
  'key-value',
  'register',
  'cas-register',
  'text',
]);

const registerIn = (operations: readonly SearchedOperation[], model: ModelName): Register | null =>
  TELLS_WRITES.has(model) ? registerOf(operations) : null;

/** A value that appears in no operation. */
const UNNAMED = '\u0000';

/**
 * Returns the candidate initial values. If the initial value is unknown, these are the values
 * observed before the first write certainly took effect, plus one that appears in no operation.
 */
const startsOf = (
  operations: readonly HistoryOperation[],
  initial: Initial,
): readonly (string | null)[] => {
  if (initial.kind === 'empty') return [null];
  if (initial.kind === 'value') return [initial.value];
  let firstWritten = Number.POSITIVE_INFINITY;
  for (const { operation, outcome, completedAtMicros, result } of operations) {
    const observes = operation.kind === 'get' || (result?.kind === 'swapped' && !result.swapped);
    if (!observes && outcome === 'ok' && completedAtMicros !== null)
      firstWritten = Math.min(firstWritten, completedAtMicros);
  }
  const starts = new Set<string | null>([UNNAMED]);
  for (const { operation, outcome, invokedAtMicros, result } of operations) {
    if (outcome === 'fail' || invokedAtMicros > firstWritten) continue;
    if (operation.kind === 'get' && result?.kind === 'value') starts.add(result.value);
    if (operation.kind === 'cas') starts.add(operation.expected);
  }
  return [...starts];
};

/** A longer history is not searched repeatedly for an explanation. */
const LONGEST_SEARCHED = 20_000;

/**
 * One search may use the remaining budget divided by this, so that a hard one cannot exhaust it.
 */
const SHARE = 4;
/** The step limit of one attempt to remove operations. */
const ATTEMPT_STEPS = 20_000;

type Search = (
  history: readonly SearchedOperation[],
  limit?: {
    readonly start?: Initial;
    readonly steps?: number;
    /** The minimum number of steps allowed, regardless of the share of the budget. */
    readonly leastSteps?: number;
  },
) => Decision;

/** A counterexample this small is not minimised again by another method. */
const FEW = 5;

/**
 * Removes unnecessary operations from a small set. Returns null if it is too large or the budget
 * runs out.
 */
const withoutNeedless = (
  few: readonly HistoryOperation[],
  history: readonly HistoryOperation[],
  search: Search,
): readonly HistoryOperation[] | null => {
  if (few.length > FEW) return null;
  let held = few;
  for (const record of few.length > 1 ? few : []) {
    const rest = held.filter((other) => other !== record);
    const { kind } = search(
      relaxInTime(history, (each) => rest.some(({ id }) => id === each.id)),
      { steps: ATTEMPT_STEPS },
    );
    if (kind === 'undecided') return null;
    if (kind === 'impossible') held = rest;
  }
  return held;
};

/**
 * Returns a minimal set of operations that cannot be linearized together, or null if the budget
 * runs out.
 */
const fewest = (
  broken: readonly HistoryOperation[],
  search: Search,
  budget: StepBudget,
): readonly HistoryOperation[] | null => {
  const breaks = (held: readonly HistoryOperation[], steps: number): boolean | null => {
    if (budget.left <= 0) return null;
    const set = new Set(held);
    budget.left -= broken.length / 8;
    const { kind } = search(
      relaxInTime(broken, (record) => set.has(record)),
      { steps },
    );
    return kind === 'undecided' ? null : kind === 'impossible';
  };
  const breaksSoon = (held: readonly HistoryOperation[]): boolean | null =>
    budget.left <= 0 ? null : breaks(held, ATTEMPT_STEPS) === true;
  // A few of the latest responses are usually enough, with all other writes made optional.
  const latest = smallestSet(broken, breaksSoon);
  if (latest.length <= FEW && breaks(latest, Number.POSITIVE_INFINITY) === true) return latest;
  // Otherwise, first remove unnecessary reads while keeping every write. With few reads left,
  // remove the writes.
  const isRead = ({ operation }: HistoryOperation): boolean => !isWrite(operation);
  const writes = broken.filter((record) => !isRead(record) && record.outcome !== 'fail');
  const reads = smallestSet(broken.filter(isRead), (held) => breaksSoon([...held, ...writes]));
  let held: readonly HistoryOperation[] = [
    ...reads,
    ...smallestSet(writes, (few) => breaksSoon([...reads, ...few])),
  ];
  // Retry any removal that an earlier attempt left undecided.
  for (const record of held) {
    const rest = held.filter((other) => other !== record);
    const isEnough = breaks(rest, Number.POSITIVE_INFINITY);
    if (isEnough === null) return null;
    if (isEnough) held = rest;
  }
  return inInvocationOrder(held);
};

/** Up to this many operations, a sentence can list every response, and a search explains more. */
const SHOWN_WHOLE = 10;

const explainKey = (
  operations: readonly HistoryOperation[],
  model: ModelName,
  initial: Initial,
  found: Extract<Decision, { kind: 'impossible' }>,
  budget: StepBudget,
): KeyJudgement => {
  const search: Search = (
    history,
    { start = initial, steps = Number.POSITIVE_INFINITY, leastSteps = 0 } = {},
  ) => {
    if (budget.left <= 0) return { kind: 'undecided', steps: 0 };
    const limit = Math.min(steps, Math.max(leastSteps, Math.ceil(budget.left / SHARE)));
    const decision = decide(history, model, start, limit);
    // Also charge for scanning the history.
    budget.left -= decision.steps + history.length / 8;
    return decision;
  };
  const quick = initial.kind === 'unknown' ? null : found.unique;
  /** The first direct contradiction, unless another violation precedes it. */
  const contradiction = memoize((): Contradiction | null => {
    if (operations.length <= SHOWN_WHOLE) return null;
    const name = nameOfKey({ model, operations });
    const first = findContradiction(operations, model, initial, name);
    if (first === null) return null;
    const { kind } = search(historyBefore(operations, first.atMicros));
    return kind === 'impossible' ? null : first;
  });
  const brokenAtMicros = memoize(() => {
    const known = quick?.brokenAtMicros ?? contradiction()?.atMicros;
    if (known !== undefined) return known;
    // Refuting the prefix takes about as many steps as refuting the whole history did.
    budget.left += found.steps;
    return firstViolationTime(
      responseTimes(operations),
      (micros) =>
        search(historyUntil(operations, micros), { leastSteps: found.steps }).kind === 'impossible',
      found.leastMicros,
    );
  });
  const effectsBefore = memoize(() => {
    const before = historyBefore(operations, brokenAtMicros());
    const decision = search(before);
    return decision.kind === 'ordered' ? effectsOf(before, decision.order) : null;
  });
  const violation = memoize((): CheckerViolation => {
    const atMicros = brokenAtMicros();
    const onItsFace = contradiction();
    const startsSo = (start: string): boolean =>
      search(historyUntil(operations, atMicros), { start: { kind: 'value', value: start } })
        .kind === 'ordered';
    if (onItsFace !== null) {
      const few = withoutNeedless(onItsFace.operations, historyUntil(operations, atMicros), search);
      const held = few ?? onItsFace.operations.slice(-1);
      return {
        kind: 'violated',
        operations: held.map((record) => record.id),
        isSmallest: few !== null,
        tried: realTimeEdges(held),
        sentence: onItsFace.sentence,
        firstBrokenAtMicros: atMicros,
        restsOnEmptyStart: initial.kind === 'empty' && onItsFace.starts.some(startsSo),
      };
    }
    const core = quick === null ? null : clustersOf(operations, quick.operations);
    // In a long history with a known contradiction, examine only the operations involved.
    const isCut = core !== null && operations.length > LONGEST_SEARCHED;
    const broken = inInvocationOrder(historyUntil(isCut ? core : operations, atMicros));
    const isExplained = (history: readonly HistoryOperation[]): boolean | null => {
      const { kind } = search(history);
      return kind === 'undecided' ? null : kind === 'ordered';
    };
    const key: ViolatedKey = {
      model,
      initial,
      operations,
      broken,
      atMicros,
      isExplainedBefore: isExplained(historyBefore(broken, atMicros)) === true,
      isExplained,
    };
    const blame = findBlame(key);
    const possible = blame === null || isCut ? null : possibleValues(key, blame.blamed);
    const few = fewest(
      core === null ? broken : inInvocationOrder(historyUntil(core, atMicros)),
      search,
      budget,
    );
    const isSmallest = few !== null;
    const held = few ?? (blame === null ? answeredAt(broken, atMicros) : [blame.blamed]);
    const ofKey =
      blame === null ? key : { ...key, operations: operations.filter(isOnKeyOf(blame.blamed)) };
    const failure = blame === null ? null : failureNamed(ofKey, blame);
    const named = broken.filter((record) => record.id === failure?.id || held.includes(record));
    return {
      kind: 'violated',
      operations: named.map((record) => record.id),
      isSmallest,
      tried: named.length <= MAX_DRAWN ? realTimeEdges(named) : [],
      sentence: explainViolation(ofKey, blame, isSmallest ? held : [], possible),
      firstBrokenAtMicros: atMicros,
      restsOnEmptyStart:
        initial.kind === 'empty' &&
        (model === 'counter'
          ? findContradiction(operations, model, initial, '')?.starts.some(startsSo) === true
          : search(broken, { start: { kind: 'unknown' } }).kind === 'ordered'),
    };
  });
  return { kind: 'violated', brokenAtMicros, violation, effectsBefore };
};

const isOnKeyOf =
  ({ operation: { key } }: HistoryOperation) =>
  ({ operation }: HistoryOperation): boolean =>
    operation.key === key;

const answeredAt = (
  history: readonly HistoryOperation[],
  micros: number,
): readonly HistoryOperation[] =>
  history.filter(
    ({ completedAtMicros, outcome }) => completedAtMicros === micros && outcome !== 'unknown',
  );

/** The maximum number of operations whose mutual order is reported. */
const MAX_DRAWN = 50;

/** Returns the given operations and the writes whose values they read. */
const clustersOf = (
  operations: readonly HistoryOperation[],
  named: readonly number[],
): readonly HistoryOperation[] => {
  const kept = new Set(named);
  const values = new Set<string | null>();
  for (const index of named) {
    const { operation, result } = operations[index] as HistoryOperation; // in range
    if (result?.kind === 'value') values.add(result.value);
    if (operation.kind === 'put') values.add(operation.value);
  }
  return operations.filter(
    ({ operation }, index) =>
      kept.has(index) || (operation.kind === 'put' && values.has(operation.value)),
  );
};

/** Truncates the history just before the responses at this instant. */
const historyBefore = (
  operations: readonly HistoryOperation[],
  micros: number,
): readonly HistoryOperation[] =>
  operations
    .filter((record) => record.invokedAtMicros <= micros)
    .map((record) =>
      record.completedAtMicros === null || record.completedAtMicros >= micros
        ? stillOpen(record)
        : record,
    );

/**
 * Assigns each operation a linearization point halfway between the earliest and latest that the
 * order allows, so that it favours neither end of the operation.
 */
const effectsOf = (
  operations: readonly HistoryOperation[],
  order: readonly number[],
): readonly EffectPoint[] => {
  const at = (index: number): HistoryOperation => operations[index] as HistoryOperation; // in range
  const latest = new Float64Array(order.length);
  let bound = Number.POSITIVE_INFINITY;
  for (let place = order.length - 1; place >= 0; place -= 1) {
    const { outcome, completedAtMicros } = at(order[place] as number); // in range
    if (outcome === 'ok' && completedAtMicros !== null) bound = Math.min(bound, completedAtMicros);
    latest[place] = bound;
  }
  let earliest = Number.NEGATIVE_INFINITY;
  let last = Number.NEGATIVE_INFINITY;
  return order.map((index, place) => {
    const { id, invokedAtMicros } = at(index);
    earliest = Math.max(earliest, invokedAtMicros);
    const end = latest[place] as number; // same length as the order
    const middle = Number.isFinite(end) ? Math.floor((earliest + end) / 2) : earliest;
    last = Math.max(last, earliest, middle);
    return { id, atMicros: last };
  });
};

/** Returns the transitive reduction of the real-time order among these operations. */
const realTimeEdges = (records: readonly HistoryOperation[]): readonly OrderEdge[] => {
  const edges: OrderEdge[] = [];
  for (const before of records)
    for (const after of records) {
      if (!precedesInRealTime(before, after)) continue;
      const isImplied = records.some(
        (middle) => precedesInRealTime(before, middle) && precedesInRealTime(middle, after),
      );
      if (!isImplied) edges.push({ before: before.id, after: after.id, because: 'real-time' });
    }
  return edges;
};
