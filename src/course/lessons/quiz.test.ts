import { expect, test } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { runStory } from './compile-story.ts';
import { faultStories } from './failure-models/fault-stories.ts';
import { epochStory } from './logical-time/epoch-story.ts';
import { loadQuiz } from './quiz.ts';

test.each([...faultStories, { label: 'Epochs', story: epochStory }])(
  'the run of $label agrees with its feedback and expectations',
  async ({ story }) => {
    const { options, correctOption } = await loadQuiz(story);
    expect(options.filter(({ reply }) => reply.startsWith('Correct'))).toEqual([
      options[correctOption],
    ]);
    const run = await runStory(story);
    expect(run.interventions.filter(({ skipped }) => skipped)).toEqual([]);
    const violated = judgeRun(run).flatMap(({ id, status }) => (status === 'violated' ? id : []));
    for (const { verdict, holds } of run.scenario.expectations)
      expect(violated.includes(verdict), verdict).toBe(!holds);
  },
);
