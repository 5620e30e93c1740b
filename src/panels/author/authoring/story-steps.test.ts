import fc from 'fast-check';
import { expect, it } from 'vitest';
import { readChallenge } from '../../../course/challenges/testing/read-challenge.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import {
  type AuthoredStep,
  authoredStepsOf,
  insertStep,
  moveStep,
  storyWithSteps,
} from './story-steps.ts';

const { scenario: empty } = await readChallenge('# Steps (ends 3 s)\non raft\nwith nodes 3\n');

const stop = (atMicros: number, text: string): AuthoredStep => ({
  kind: 'stop',
  atMicros,
  captions: [{ atMicros, text }],
});
const crash = (atMicros: number, node: string): AuthoredStep => ({
  kind: 'action',
  atMicros,
  entry: { atMicros, intervention: { kind: 'kill', node } },
});
const nameOf = (step: AuthoredStep): string =>
  step.kind === 'stop'
    ? step.captions.map(({ text }) => text).join('+')
    : Reflect.get(step.entry.intervention, 'node');
const namesOf = (scenario: Scenario) => authoredStepsOf(scenario).map(nameOf);
const timesOf = (scenario: Scenario) =>
  authoredStepsOf(scenario).map((step) => `${nameOf(step)}@${step.atMicros}`);

/** Steps crowded into a few microseconds. */
const stories = fc
  .array(fc.tuple(fc.boolean(), fc.nat(3)), { minLength: 2, maxLength: 8 })
  .map((all) => all.map(([isStop, at], index) => (isStop ? stop : crash)(at, `n${index}`)));

it('never loses or reorders a step when it inserts another', () => {
  fc.assert(
    fc.property(stories, (steps) => {
      let story = empty;
      for (const step of steps) {
        const before = namesOf(story);
        story = insertStep(story, step);
        expect(namesOf(story)).toContain(nameOf(step));
        expect(namesOf(story).filter((name) => name !== nameOf(step))).toEqual(before);
      }
    }),
  );
});

it('exchanges a step with its neighbour and with no other', () => {
  fc.assert(
    fc.property(stories, fc.nat(), fc.boolean(), (steps, choice, isUp) => {
      const story = steps.reduce(insertStep, empty);
      const index = choice % (steps.length - 1);
      const names = namesOf(story);
      const moved = isUp ? moveStep(story, index + 1, -1) : moveStep(story, index, 1);
      expect(namesOf(moved)).toEqual(
        names.toSpliced(index, 2, ...names.slice(index, index + 2).reverse()),
      );
    }),
  );
});

it('leaves a fault at its time when a stop moves past it', () => {
  const story = storyWithSteps(empty, [stop(10, 'a'), crash(50, 'n1'), stop(90, 'b')]);
  expect(timesOf(moveStep(story, 2, -1))).toEqual(['a@10', 'b@49', 'n1@50']);
  expect(timesOf(moveStep(story, 0, 1))).toEqual(['n1@50', 'a@50', 'b@90']);
});

it('keeps the captions of one instant together', () => {
  const captions = ['a', 'b'].map((text) => ({ atMicros: 5, text }));
  expect(timesOf(insertStep({ ...empty, captions }, stop(5, 'c')))).toEqual(['a+b@5', 'c@6']);
});
