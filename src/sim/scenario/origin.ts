import { omitFields } from './fields.ts';
import type { Scenario } from './scenario.ts';

/** The members that tell one story from another. */
export type StoryIdentity = Pick<Scenario, 'protocol' | 'title' | 'story'>;

/** Identifies a story while it is played: `raft/figure-8`, or `raft: Lecture 7` for a user's own, which has no ID. */
export const storyName = ({ protocol, story, title }: StoryIdentity): string =>
  story === undefined ? `${protocol}: ${title}` : `${protocol}/${story}`;

/** Returns the library entry that a scenario began as. A library that is not written as text has no IDs in its scenarios. */
export const findStory = <Entry extends { readonly id: string; readonly scenario: Scenario }>(
  library: readonly Entry[],
  scenario: StoryIdentity,
): Entry | undefined =>
  library.find((entry) =>
    scenario.story === undefined
      ? storyName(entry.scenario) === storyName(scenario)
      : entry.id === scenario.story,
  );

/** Returns a scenario without its story's ID. Files leave it out, because people copy them to write their own. */
export const withoutStoryId = ({ story: _story, ...scenario }: Scenario): Scenario => scenario;

/** Returns a scenario that is neither free play nor a library story, as the start of something new. */
export const withoutOrigin = (scenario: Scenario): Scenario => omitFields(scenario, 'origin');
