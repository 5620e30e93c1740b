import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { parseSubject } from '../../scenario/stories/subject.ts';
import { parseStory } from '../../story/parse-story.ts';
import { printStory } from '../../story/print-story.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';
import { calloutFromNotes, calloutFromStory } from './callout.ts';

const step = (node: string, millis: number, note: object | null) => ({
  kind: 'deliver',
  node,
  atMicros: millis * 1_000,
  effects: note === null ? [] : [{ kind: 'note', text: 'acts', ...note }],
});
const calloutAt = (records, millis: number, caption: string) =>
  calloutFromNotes(
    { records, eventCount: records.length, nowMicros: millis * 1_000 },
    parseSubject(caption).nodes,
  )?.text;
const denial = step('n3', 100, { callout: 'Log ends in term 2' });

it('shows the callout of the step at which the run stands', () => {
  expect(calloutAt([denial], 100, 'The vote is denied.')).toBe('Log ends in term 2');
});

it('shows it a little later only if the caption names the node', () => {
  const records = [denial, step('n3', 101, null), step('n1', 102, {})];
  expect(calloutAt(records, 105, 'n3 denies its vote.')).toBe('Log ends in term 2');
  expect(calloutAt(records, 105, 'n1 grants its vote.')).toBeUndefined();
  expect(calloutAt(records, 400, 'n3 denies its vote.')).toBeUndefined();
});

it('drops it once the node has taken another narrated step', () => {
  expect(calloutAt([denial, step('n3', 102, {})], 105, 'n3 follows n1.')).toBeUndefined();
});

it('reads a callout from a story’s highlight, and prints it again', () => {
  const vocabulary = vocabularyOf(raft);
  const text = '# Callout (ends 1 s)\n100 ms "Look."\nhighlight n1, n2<>n3 "Slow, but working"\n';
  const { story } = parseStory(text, vocabulary);
  expect(calloutFromStory(story.scenario.captions[0].points)).toEqual({
    text: 'Slow, but working',
    node: 'n2',
    peer: 'n3',
  });
  expect(printStory(story, vocabulary)).toContain('highlight n1, n2<>n3 "Slow, but working"');
});
