import { formatCount } from '../../kit/presentation/words.ts';
import type { Decision, DecisionOption } from '../../sim/protocol/role-play.ts';
import type { Consequence } from './consequence.ts';

const CORRECT = { name: 'Correct', tone: 'good', sign: '✓', lead: '' } as const;
const COSTLY = { name: 'Safe, but at a cost', tone: 'caution', sign: '!', lead: '' } as const;
const WRONG = { name: 'Wrong', tone: 'bad', sign: '✕', lead: 'Not quite.' } as const;

/** Gives each kind of result one of three marks, and the first words of its feedback. Colour never carries the meaning alone. */
export const MARKS = {
  correct: CORRECT,
  allowed: CORRECT,
  cost: COSTLY,
  violation: WRONG,
  stuck: WRONG,
  // A lucky run does not make a choice safe.
  harmless: WRONG,
} as const satisfies Record<Consequence['kind'], unknown>;

type Marked = Pick<Consequence, 'kind'>;

/** Returns whether a choice is marked as correct. */
export const isPermitted = ({ kind }: Marked): boolean => MARKS[kind] === CORRECT;

/** Returns the option that does what the handler does, without running it: it alone has no feedback of its own. */
export const answerOf = ({ options }: Decision): DecisionOption | undefined =>
  options.find(({ feedback }) => feedback === undefined);

/** Says how many first choices were correct. It leaves out free choices, and decisions that the user did not take. */
export const describeScore = (
  decisions: readonly Decision[],
  firstChoices: readonly (Marked | 'revealed' | null)[],
): string => {
  const counted = firstChoices.flatMap((each, index) =>
    each && each !== 'revealed' && !decisions[index]?.isFreeChoice ? each : [],
  );
  if (counted.length === 0) return 'That was the last decision.';
  const costly = counted.filter(({ kind }) => MARKS[kind] === COSTLY).length;
  const correct = `${counted.filter(isPermitted).length} of ${formatCount(counted.length, 'decision')}`;
  return `Your first choice was correct in ${correct}${costly > 0 ? `, and safe but at a cost in ${costly}` : ''}.`;
};
