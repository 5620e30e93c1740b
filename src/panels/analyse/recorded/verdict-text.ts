import { count } from '../../../check/describe.ts';
import type { Criterion } from '../../../check/judge.ts';
import type { HistoryRead } from '../../../check/recorded/read-history.ts';
import type { CriterionVerdict } from '../../../check/verdict.ts';

/** For each criterion, its name, and what a history that satisfies it is called. */
export const CRITERION_WORDS: Readonly<
  Record<Criterion, readonly [name: string, adjective?: string]>
> = {
  linearizable: ['Linearizability', 'linearizable'],
  sequential: ['Sequential consistency', 'sequentially consistent'],
  'causal-convergence': ['Causal convergence'],
  'causal-memory': ['Causal memory'],
  causal: ['Causal consistency', 'causally consistent'],
  'read-your-writes': ['Read your writes'],
  'monotonic-reads': ['Monotonic reads'],
  'monotonic-writes': ['Monotonic writes'],
  'writes-follow-reads': ['Writes follow reads'],
  'no-lost-writes': ['Durability'],
};

const STARTS_EMPTY = ' This assumes that the object starts empty.';
const STARTS_EMPTY_TYPED = `${STARTS_EMPTY} To change that, add a line such as "initially 5".`;

/** The most operations for which a verdict spells out their legal order. A longer list would be too long to read. */
const MAX_ORDERED = 20;

const orderText = (
  order: readonly string[],
  { history, implied }: Pick<HistoryRead, 'history' | 'implied'>,
): string => {
  if (implied === undefined || order.length === 0 || order.length > MAX_ORDERED) return '';
  const steps = order.map((id) => {
    const index = history.findIndex((record) => record.id === id);
    return `${history[index]?.client} ${implied.labels[index]}`;
  });
  return ` This order explains every read: ${steps.join(', ')}.`;
};

/** States a criterion's verdict on a history, or that it is still being checked. */
export const verdictText = (
  criterion: Criterion,
  verdict: CriterionVerdict | undefined,
  read: Pick<HistoryRead, 'history' | 'implied'>,
): string => {
  const [name, adjective] = CRITERION_WORDS[criterion];
  switch (verdict?.kind) {
    case undefined:
      return `${name} is being checked…`;
    case 'holds':
      return `${adjective ? `The history is ${adjective}` : `${name} holds`}.${orderText(verdict.order, read)}`;
    case 'violated':
      return `${adjective ? `Not ${adjective}` : `${name} is violated`}: ${verdict.sentence}.${verdict.restsOnEmptyStart ? (read.implied ? STARTS_EMPTY_TYPED : STARTS_EMPTY) : ''}`;
    case 'undecided':
      return `${name} was not decided after ${count(verdict.steps, 'step')} of search. The check command can search for longer.`;
    case 'doesNotApply':
      return `${name} ${verdict.unjudged ? 'is unjudged' : 'does not apply'}: ${verdict.reason}.`;
  }
};

/** Asks whether a history satisfies a criterion. */
export const criterionQuestionText = (criterion: Criterion): string => {
  const [name, adjective] = CRITERION_WORDS[criterion];
  return adjective
    ? `Is this history ${adjective}?`
    : `Does this history satisfy ${name.toLowerCase()}?`;
};
