import {
  type Allowance,
  type Challenge,
  type ChallengeMove,
  moveKinds,
  type Protection,
  type WinCondition,
} from '../sim/scenario/challenge.ts';
import { readAction, type StoryActionContext } from './action-words.ts';
import { readExpectation } from './expectation-text.ts';
import { isNodeNext, readNode } from './node-names.ts';
import { readSetting } from './read-settings.ts';
import { readTime } from './time-text.ts';
import { type Reader, StorySyntaxError } from './tokens.ts';
import type { Vocabulary } from './vocabulary.ts';

/** Reads one move, which may stand for several: `crash n1 n2`. */
export const readMoves = (
  reader: Reader,
  context: StoryActionContext,
): readonly ChallengeMove[] => {
  if (reader.take('step')) return [{ kind: 'step' }];
  if (reader.take('finish')) return [{ kind: 'finish' }];
  return reader.take('wait')
    ? [{ kind: 'wait', forMicros: readTime(reader) }]
    : readAction(reader, context);
};

const readCondition = (reader: Reader, vocabulary: Vocabulary): WinCondition => {
  if (isNodeNext(reader)) {
    const node = readNode(reader);
    const field = reader.text('a field such as role');
    reader.expect('is', 'n1 role is leader');
    const value = reader.text('a value');
    return { node, field, value: reader.take('=') ? `${value}=${reader.text('a value')}` : value };
  }
  const item = readExpectation(reader, vocabulary);
  if (item.kind === 'safe') throw new StorySyntaxError('Name a property instead of "safe".');
  return { verdict: item.verdict, holds: item.holds };
};

const readAllowance = (reader: Reader, context: StoryActionContext): Allowance => {
  const limit = reader.isNumberNext() && { limit: reader.whole('a limit from 1 to 500', 1, 500) };
  const moves: Allowance['moves'][number][] = [];
  do {
    const isBare = reader.peek(1) === null || /^(?:or|and)$/.test(reader.keyword(1) ?? '');
    moves.push(
      ...(isBare
        ? [reader.choice('kind of move', moveKinds, { kill: 'crash' })]
        : readAction(reader, context)),
    );
  } while (reader.take('or'));
  return { ...limit, moves };
};

const readProtection = (reader: Reader, before: Protection, vocabulary: Vocabulary): Protection => {
  if (reader.peek(1) === null)
    return { rules: [...(before.rules ?? []), reader.name('a rule', vocabulary.rules)] };
  const item = readSetting(reader, vocabulary, {});
  const { nodes, parameters } = item.kind === 'settings' ? item.settings : {};
  if (nodes !== undefined) return { nodes };
  if (parameters === undefined)
    throw new StorySyntaxError('Restore a rule, a parameter or the number of nodes.');
  return { parameters: { ...before.parameters, ...parameters } };
};

type ItemReader = (
  reader: Reader,
  before: Challenge,
  context: StoryActionContext,
) => Partial<Challenge>;

const readQuoted = (reader: Reader): string =>
  reader.peek()?.kind === 'text' ? reader.text('') : reader.fail('a sentence in quotes');

/** For each keyword of a challenge, reads one item of its line and returns the fields that change. */
export const challengeReaders = {
  goal: (reader, { goal }) => ({
    goal: goal === '' ? readQuoted(reader) : reader.fail('one goal, then "from 1 s until 2 s",'),
    ...(reader.take('from') && { fromMicros: readTime(reader) }),
    ...(reader.take('until') && { untilMicros: readTime(reader) }),
  }),
  win: (reader, { conditions }, { vocabulary }) => ({
    ...(reader.take('finally') && { isJudgedAtEnd: true }),
    conditions: [...conditions, readCondition(reader, vocabulary)],
  }),
  allow: (reader, { allowances }, context) => ({
    allowances: [...allowances, readAllowance(reader, context)],
  }),
  hint: (reader, { hints = [] }) => ({ hints: [...hints, readQuoted(reader)] }),
  par: (reader) => ({ par: reader.whole('a number of moves from 1 to 500', 1, 500) }),
  explanation: (reader, { explanation }) => ({
    explanation: `${explanation === undefined ? '' : `${explanation} `}${readQuoted(reader)}`,
  }),
  restore: (reader, { protection = {} }, { vocabulary }) => ({
    protection: { ...protection, ...readProtection(reader, protection, vocabulary) },
  }),
  solution: (reader, { solution = [] }, context) => ({
    solution: [...solution, ...readMoves(reader, context)],
  }),
} satisfies Record<string, ItemReader>;

export type ChallengeKeyword = keyof typeof challengeReaders;

/** The keywords that start the lines of a challenge. */
export const challengeWords = Object.keys(challengeReaders) as readonly ChallengeKeyword[];
