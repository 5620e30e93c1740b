import type {
  Allowance,
  Challenge,
  ChallengeMove,
  Protection,
  WinCondition,
} from '../sim/scenario/challenge.ts';
import { printActions } from './action-words.ts';
import { printParameter } from './print-settings.ts';
import type { ChallengeKeyword } from './read-challenge.ts';
import { printTime } from './time-text.ts';
import { printWord } from './tokens.ts';
import { plainVocabulary, type Vocabulary } from './vocabulary.ts';

/** Formats a move: `crash n1`, `wait 100 ms`. */
export const printMove = (move: ChallengeMove): string => {
  if (move.kind === 'step' || move.kind === 'finish') return move.kind;
  return move.kind === 'wait'
    ? `wait ${printTime(move.forMicros)}`
    : printActions([move], plainVocabulary).join('');
};

const printCondition = (condition: WinCondition): string =>
  'verdict' in condition
    ? `${condition.holds ? '' : 'not '}${printWord(condition.verdict)}`
    : `${condition.node} ${printWord(condition.field)} is ${printWord(condition.value)}`;

/** Formats an item of an `allow` line: `2 crash or drop`. */
export const printAllowance = ({ limit, moves }: Allowance): string =>
  `${limit === undefined ? '' : `${limit} `}${moves.map((move) => (typeof move === 'string' ? move : printMove(move))).join(' or ')}`;

const printProtection = (
  { rules = [], parameters = {}, nodes }: Protection,
  vocabulary: Vocabulary,
): readonly string[] => [
  ...rules.map(printWord),
  ...Object.entries(parameters).map(([name, value]) => printParameter(name, value, vocabulary)),
  ...(nodes === undefined ? [] : [`nodes ${nodes}`]),
];

/** Formats a challenge as the items that follow each of its keywords. */
export const printChallenge = (
  challenge: Challenge,
  vocabulary: Vocabulary,
): Readonly<Record<ChallengeKeyword, readonly string[]>> => {
  const { fromMicros, untilMicros, explanation, par, hints = [], solution = [] } = challenge;
  const from = fromMicros === undefined ? '' : ` from ${printTime(fromMicros)}`;
  const until = untilMicros === undefined ? '' : ` until ${printTime(untilMicros)}`;
  return {
    goal: [`${JSON.stringify(challenge.goal)}${from}${until}`],
    win: challenge.conditions
      .map(printCondition)
      .map((text, index) => (index === 0 && challenge.isJudgedAtEnd ? `finally ${text}` : text)),
    allow: challenge.allowances.map(printAllowance),
    hint: hints.map((hint) => JSON.stringify(hint)),
    par: par === undefined ? [] : [`${par}`],
    explanation: explanation === undefined ? [] : [JSON.stringify(explanation)],
    restore: printProtection(challenge.protection ?? {}, vocabulary),
    solution: solution.map(printMove),
  };
};
