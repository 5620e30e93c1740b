import { expect, it } from 'vitest';
import { isRegistered } from '../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import { withoutStoryId } from '../sim/scenario/origin.ts';
import { parseStories } from './parse-story.ts';
import { printStory, storyOfScenario } from './print-story.ts';
import type { Story } from './story.ts';
import { vocabularyOf } from './vocabulary.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  it('has stories that round-trip as text, including the counterexamples for rules', () => {
    const vocabulary = vocabularyOf(protocol);
    const entries = protocol.scenarios.map((entry) => ({
      ...entry,
      scenario: withoutStoryId(entry.scenario),
    }));
    const stories = entries.map((entry): Story => ({ ...entry, rule: null }));
    const ofRules = (protocol.ruleScenarios?.() ?? []).map(({ scenario }) =>
      storyOfScenario(withoutStoryId(scenario)),
    );
    expect(stories.length).toBeGreaterThan(0);
    const text = [...stories, ...ofRules].map((story) => printStory(story, vocabulary)).join('\n');
    const parsed = parseStories(text, vocabulary);
    expect(parsed).toMatchObject({ kind: 'stories' });
    if (parsed.kind === 'problems') return;
    expect(parsed.stories).toEqual([...stories, ...ofRules]);
    expect(parsed.scenarios).toEqual(entries);
  });
};
