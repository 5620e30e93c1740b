import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { encodeLink } from '../links/encode-link.ts';
import { decodeLink } from '../links/link.ts';
import { resolveLink } from '../links/resolve-link.ts';
import releasedTitles from '../pins/released-titles.json' with { type: 'json' };
import { parseScenario } from '../schema/schema.ts';
import { identifyStory } from './story-titles.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = ({ id, scenarios }) => {
  it('has valid stories, each with a short link', async () => {
    expect(scenarios.length).toBeGreaterThan(0);
    for (const entry of scenarios) {
      const { scenario } = entry;
      expect(parseScenario(scenario)).toEqual({ kind: 'scenario', scenario });
      const encoded = encodeLink({ scenario, atMicros: 1_000, eventCount: null }, scenarios);
      expect(encoded).toEqual({ kind: 'link', hash: `#/${id}/${entry.id}?t=0.001` });
      expect(await resolveLink(decodeLink(`#/${id}/${entry.id}`), loadProtocol)).toMatchObject({
        kind: 'scenario',
        library: entry,
      });
    }
  });

  // To reword a title, add the released one to former-titles.json. Never edit a pinned title.
  it('recognises its stories by their released titles', () => {
    expect(scenarios.map(({ scenario }) => scenario.story)).toEqual(
      scenarios.map((each) => each.id),
    );
    for (const [story, title] of Object.entries(releasedTitles[id] ?? {}))
      expect(
        identifyStory(scenarios, { protocol: id, title }).story,
        `${title}: see former-titles.json`,
      ).toBe(story);
  });

  it("writes ’ and not ' in its stories", () => {
    expect(JSON.stringify(scenarios)).not.toMatch(/\w'\w/);
  });

  it('names no key in its stories, since a phone has none', () => {
    expect(JSON.stringify(scenarios)).not.toMatch(/(?:Shift|Ctrl)\+|[Pp]ress [A-Z]\b/);
  });

  it('opens its first story at its own address', async () => {
    const [library] = scenarios;
    expect(await resolveLink(decodeLink(`#/${id}`), loadProtocol)).toMatchObject({ library });
  });
};
