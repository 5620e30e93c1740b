import { assert, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { pendingStopsBefore } from '../../scenario/stories/pending-stops.ts';
import { optionLetter, printedStops } from './printed-story.ts';

const raft = await loadProtocol('raft');
const story = raft?.scenarios.find(({ id }) => id === 'first-visit')?.scenario;
assert(raft && story);
const stops = printedStops(raft, story);

it('letters each answer as its shuffled option is lettered', () => {
  const questions = stops.flatMap(({ question }) => question ?? []);
  expect(questions.length).toBeGreaterThan(2);
  for (const [index, { number, options, answer }] of questions.entries()) {
    expect(number).toBe(index + 1);
    expect(options.map((text, position) => `${optionLetter(position)}. ${text}`)).toContain(answer);
  }
});

it('performs the actions that the story asks of its reader', () => {
  expect(pendingStopsBefore(story, story.untilMicros)).not.toEqual([]);
  for (const { scenario, stop } of stops)
    expect(pendingStopsBefore(scenario, stop.atMicros)).toEqual([]);
});

it('prints what happens in a story whose rule is off', () => {
  const { scenario } = raft.scenarios.find(({ id }) => id === 'figure-8');
  const { text } = printedStops(raft, { ...scenario, rulesOff: ['raft/commit-only-own-term'] })[5]
    .stop;
  expect(text).toMatch(/commit/);
  expect(text).not.toContain('must not');
});
