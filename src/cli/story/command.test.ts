import { describe, expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { withoutStoryId } from '../../sim/scenario/origin.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parseStories, parseStory } from '../../story/parse-story.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';
import { storyCommand } from './command.ts';

const story = async (...words: readonly string[]) => {
  let out = '';
  let complaint = '';
  const status = await storyCommand(words, {
    write: (text) => {
      out += text;
    },
    writeError: (text) => {
      complaint += text;
    },
  });
  return { status, out, complaint };
};

/** In text, a story's ID is in its heading. */
const written = raft.scenarios.map((entry) => ({
  ...entry,
  scenario: withoutStoryId(entry.scenario),
}));

describe('the story command', () => {
  it('prints a library scenario that parses back to the same', async () => {
    const { status, out } = await story('raft/figure-7');
    expect(status).toBe(0);
    const figure7 = written.find(({ id }) => id === 'figure-7');
    expect(parseStory(out, vocabularyOf(raft))).toMatchObject({
      kind: 'story',
      story: { ...figure7, rule: null },
    });
  });

  it('prints a whole library, including each rule’s counterexample', async () => {
    const { out } = await story('raft');
    const parsed = parseStories(out, vocabularyOf(raft));
    expect(parsed).toMatchObject({ kind: 'stories', scenarios: written });
    const rules = parsed.kind === 'stories' ? parsed.ruleScenarios.map(({ rule }) => rule) : [];
    expect(new Set(rules)).toEqual(new Set(raft.rules.map(({ id }) => id)));
  });

  it('prints the scenario of a link', async () => {
    const scenario: Scenario = {
      protocol: 'raft',
      seed: 7,
      nodes: 3,
      clients: [],
      script: [{ atMicros: 500_000, intervention: { kind: 'kill', node: 'n1' } }],
      untilMicros: 2_000_000,
    };
    const encoded = encodeLink(
      { scenario, atMicros: 0, eventCount: null, revision: raft.revision },
      raft.scenarios,
    );
    if (encoded.kind === 'problem') throw new Error(encoded.problem.sentence);
    expect(await story(encoded.hash)).toEqual({
      status: 0,
      complaint: '',
      out: '# (ends 2 s)\non raft\nwith seed 7, revision 3, engine-revision 2, nodes 3\n500 ms  crash n1\n',
    });
  });

  it('reports a missing argument and an invalid scenario', async () => {
    expect(await story()).toMatchObject({ status: 2, out: '' });
    expect(await story('raft/figure-9')).toMatchObject({
      status: 2,
      complaint: expect.stringMatching(/^Unknown scenario "raft\/figure-9". Did you mean/),
    });
  });
});
