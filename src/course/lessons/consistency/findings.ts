import { sessionEdges } from '../../../check/consistency/session-edges.ts';
import { judgeHistory, type Verdicts } from '../../../check/judge.ts';
import type { CheckerViolation, OrderEdge } from '../../../check/verdict.ts';
import { type Bar, describeBar, historyOf } from './timeline.ts';

const MODELS = [
  ['linearizable', 'Linearizable'],
  ['sequential', 'Sequential'],
  ['causal', 'Causal'],
  ['read-your-writes', 'Read your writes'],
  ['monotonic-reads', 'Monotonic reads'],
  ['monotonic-writes', 'Monotonic writes'],
  ['writes-follow-reads', 'Writes follow reads'],
  ['causal-convergence', 'All four together (causal+)'],
] as const;

export type ModelId = (typeof MODELS)[number][0];

/** A checker's verdict, with the evidence to draw on the timeline. */
export interface ConsistencyFinding {
  readonly model: ModelId;
  readonly title: string;
  /** Null if the checker cannot judge the whole history. */
  readonly holds: boolean | null;
  readonly explanation: string;
  /** A valid total order, with the time in ticks at which to mark each operation. */
  readonly order: readonly { readonly bar: Bar; readonly time: number }[];
  /** The IDs of the operations that conflict. */
  readonly conflict: readonly string[];
  readonly edges: readonly OrderEdge[];
}

type Evidence = Pick<ConsistencyFinding, 'holds' | 'explanation'> & Partial<ConsistencyFinding>;

/** The checker picks the earliest linearization points, which often coincide. This spreads them out. */
const spreadPoints = (order: readonly Bar[]): ConsistencyFinding['order'] =>
  order.map((bar, index) => {
    const earliest = Math.max(...order.slice(0, index + 1).map(({ start }) => start));
    const latest = Math.min(...order.slice(index).map(({ end }) => end));
    return { bar, time: earliest + ((latest - earliest) * (index + 1)) / (order.length + 1) };
  });

/** A minimal conflict often omits the writes that its reads saw, but the drawing needs them. */
const withSources = (
  { operations, tried }: CheckerViolation,
  bars: readonly Bar[],
): readonly OrderEdge[] => [
  ...tried.filter(({ because }) => because !== 'reads-from'),
  ...sessionEdges(historyOf(bars)).filter(
    ({ after, because }) => because === 'reads-from' && operations.includes(after),
  ),
];

const causalCaveat = (verdicts: Verdicts): string => {
  if (verdicts['causal-memory']?.kind === 'violated')
    return ' Causal memory, a stricter definition, is violated: no single order explains all of one client’s reads.';
  return verdicts['causal-convergence']?.kind === 'violated'
    ? ' The clients order concurrent writes differently, which causal+ consistency would forbid.'
    : '';
};

const explainSuccess = (
  model: ModelId,
  order: readonly Bar[],
  bars: readonly Bar[],
  verdicts: Verdicts,
): Evidence => {
  const steps = order.map(describeBar).join(', ');
  if (model === 'linearizable')
    return {
      holds: true,
      order: spreadPoints(order),
      explanation: `Each operation can take effect at its numbered point: ${steps}.`,
    };
  if (model === 'sequential')
    return {
      holds: true,
      order: order.map((bar) => ({ bar, time: (bar.start + bar.end) / 2 })),
      explanation: `The numbered order respects program order and explains every read: ${steps}.`,
    };
  const edges = sessionEdges(historyOf(bars));
  if (model === 'causal')
    return {
      holds: true,
      edges,
      explanation: `No read misses a write that happened before it, as the arrows show.${causalCaveat(verdicts)}`,
    };
  if (model === 'causal-convergence')
    return {
      holds: true,
      edges,
      explanation:
        'One order of the writes respects happens-before, and every read returns the last write in that order among those that happened before it.',
    };
  const caveat =
    verdicts['causal-convergence']?.kind === 'violated'
      ? ' It is judged alone here: the four guarantees cannot all hold in this history.'
      : '';
  return { holds: true, edges, explanation: `No read shows a violation.${caveat}` };
};

const explainUnchecked = (reason: string, verdicts: Verdicts): Evidence => ({
  holds: null,
  explanation: `This checker must know which write each read saw, but ${reason}. Give each write its own value.${
    verdicts.sequential?.kind === 'holds'
      ? ' The history is sequentially consistent, which implies this model.'
      : ''
  }`,
});

const explain = (model: ModelId, bars: readonly Bar[], verdicts: Verdicts): Evidence => {
  if (bars.length === 0)
    return {
      holds: true,
      explanation: 'An empty history satisfies every model. Add an operation.',
    };
  const verdict = verdicts[model];
  switch (verdict?.kind) {
    case 'violated':
      return {
        holds: false,
        explanation: `The operations marked ✗ violate it, because ${verdict.sentence}.`,
        conflict: verdict.operations,
        edges: model === 'linearizable' ? verdict.tried : withSources(verdict, bars),
      };
    case 'holds': {
      const [skipped] = verdict.silent;
      const order = verdict.order.flatMap((id) => bars.filter((bar) => bar.id === id));
      return skipped
        ? explainUnchecked(skipped.reason, verdicts)
        : explainSuccess(model, order, bars, verdicts);
    }
    case 'doesNotApply':
      return verdict.unjudged === 'vacuous'
        ? {
            holds: true,
            explanation: `The history satisfies it vacuously, because ${verdict.reason}.`,
          }
        : explainUnchecked(verdict.reason, verdicts);
    default:
      return { holds: null, explanation: 'The search ran out of steps. Remove an operation.' };
  }
};

/** Judges a timeline against three models from strong to weak, and the session guarantees alone and together. */
export const judgeTimeline = (bars: readonly Bar[]): readonly ConsistencyFinding[] => {
  const { verdicts } = judgeHistory(historyOf(bars));
  return MODELS.map(([model, title]) => ({
    model,
    title,
    order: [],
    conflict: [],
    edges: [],
    ...explain(model, bars, verdicts),
  }));
};
