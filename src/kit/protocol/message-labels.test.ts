import { expect, it } from 'vitest';
import { pick, randomBelow, split } from '../../sim/data/random.ts';
import { describeAnyMessage } from './defaults.ts';

const describeMessage = describeAnyMessage();

it('keeps the field that tells a refusal from a vote', () => {
  expect(describeMessage({ type: 'Vote', term: 1, granted: false }).label).toBe(
    'Vote term=1 granted=false',
  );
});

it('gives a caption the fields that a label has no room for', () => {
  const message = { type: 'AppendReply', term: 12, success: false, index: 3 };
  expect(describeMessage(message)).toMatchObject({
    label: 'AppendReply term=12 …',
    sentenceLabel: 'AppendReply term=12 success=false index=3',
  });
});

it('leaves a request’s ID to the caption', () => {
  expect(describeMessage({ type: 'Query', op: 'c1#2', key: 'x' })).toMatchObject({
    label: 'Query key=x',
    sentenceLabel: 'Query op=c1#2 key=x',
  });
});

it('never cuts a type or a field', () => {
  const names = ['n', 'term', 'granted', 'lastLogIndex', 'aVeryLongNameForOneSmallField'];
  const values = [7, true, 'tea', 'x'.repeat(40), 123_456_789];
  for (let seed = 1; seed <= 200; seed++) {
    const type = pick(seed, ['A', 'RequestVote', 'AnExtraordinarilyLongTypeOfMessage']);
    const fields = names
      .slice(randomBelow(split(seed, 9), names.length))
      .map((name, index) => [name, pick(split(seed, index), values)]);
    const words = [type, ...fields.map((field) => field.join('=')), '…'];
    const { label, sentenceLabel } = describeMessage({ type, ...Object.fromEntries(fields) });
    expect(words).toEqual(expect.arrayContaining(`${label} ${sentenceLabel}`.split(' ')));
  }
});
