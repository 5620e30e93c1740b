import { describe, expect, it } from 'vitest';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import type { Caption } from '../../sim/scenario/scenario.ts';
import { visibleQuestionsAt } from './predictions.ts';

const asking = (question: string): NonNullable<Caption['ask']> => ({
  question,
  options: [
    { text: 'yes', reply: 'So it is.' },
    { text: 'no', reply: 'But it is.' },
  ],
  answer: { kind: 'option', option: 1 },
});

const stops = stopsOf([
  { atMicros: 0, text: 'a', ask: asking('A?') },
  { atMicros: 1, text: 'b', ask: asking('B?') },
  { atMicros: 2, text: 'c' },
]);

const at = (index: number, more: { isAtStop?: boolean; isOver?: boolean } = {}) =>
  visibleQuestionsAt(
    { stops, index, awaiting: null, isAtStop: true, isOver: false, ...more },
    { 'A?': 1 },
  );

describe('the questions at a story position', () => {
  it('are asked at their stop but not after it', () => {
    expect(at(0)).toEqual({ asked: { ask: asking('A?'), chosen: 1 }, shown: null, all: [] });
    expect(at(0, { isAtStop: false }).asked).toBeNull();
  });

  it('get feedback at the next stop if they were answered', () => {
    expect(at(1).shown).toEqual({ ask: asking('A?'), chosen: 1 });
    expect(at(1).asked).toEqual({ ask: asking('B?'), chosen: null });
    expect(at(2).shown).toBeNull();
  });

  it('are all listed at the end', () => {
    const { asked, all } = at(2, { isOver: true });
    expect(asked).toBeNull();
    expect(all.map(({ ask, chosen }) => [ask.question, chosen])).toEqual([
      ['A?', 1],
      ['B?', null],
    ]);
  });
});
