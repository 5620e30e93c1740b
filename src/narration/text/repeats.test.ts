import { expect, it } from 'vitest';
import { describeIntervention } from './interventions.ts';
import { mergeRepeatedSentences } from './repeats.ts';

const merge = (...actions) =>
  mergeRepeatedSentences(
    actions.map((intervention) => ({ intervention, sentence: describeIntervention(intervention) })),
  ).map((clause) => clause.replace(/\s/g, ' '));

const delay = (message, millis) => ({ kind: 'delay', message, byMicros: millis * 1_000 });
const jump = (millis) => ({ kind: 'jumpClock', node: 'n1', byMicros: millis * 1_000 });

it('adds up the delays of each message, even with another between them', () => {
  expect(merge(delay('n1>n2#1', 100), delay('n1>n3#1', 50), delay('n1>n2#1', 20))).toEqual([
    'a message from n1 to n2 is delayed by 120 ms',
    'a message from n1 to n3 is delayed by 50 ms',
  ]);
});

it('counts different messages that have the same sentence, and does not add their delays', () => {
  expect(merge(delay('n1>n2#1', 100), delay('n1>n2#2', 100))).toEqual([
    'a message from n1 to n2 is delayed by 100 ms, and so is 1 more like it',
  ]);
});

it('adds up a clock’s jumps in each direction', () => {
  expect(merge(jump(100), jump(100), jump(-30))).toEqual([
    'n1’s clock jumps 200 ms forward',
    'n1’s clock jumps 30 ms back',
  ]);
});

it('tells an action once if repeating it has no effect', () => {
  expect(merge({ kind: 'heal' }, { kind: 'heal' })).toEqual(['the network heals']);
});

it('keeps equal actions apart if another lies between them', () => {
  const [crash, restart] = ['kill', 'restart'].map((kind) => ({ kind, node: 'n1' }));
  expect(merge(crash, restart, crash)).toEqual(['n1 crashes', 'n1 restarts', 'n1 crashes']);
});
