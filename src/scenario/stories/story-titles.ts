import type { LibraryScenario } from '../../sim/protocol/parts/teaching.ts';
import { type StoryIdentity, storyName, withoutStoryId } from '../../sim/scenario/origin.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import formerTitlesOfLibrary from './former-titles.json' with { type: 'json' };

/* Files, and the links and progress of earlier releases, name a library story only by its title. */

/** The released titles of each story that has since been reworded, oldest first. A test finds any that is missing. */
const formerTitles: Readonly<Record<string, readonly string[]>> = formerTitlesOfLibrary;

/** Returns the names under which earlier releases stored a story, oldest first: `raft: Split vote`. */
export const releasedNamesOf = (story: StoryIdentity): readonly string[] =>
  [...(formerTitles[storyName(story)] ?? []), story.title].map(
    (title) => `${story.protocol}: ${title}`,
  );

/** Gives a scenario from a file or an earlier release the ID of the library story whose title it has. */
export const identifyStory = (library: readonly LibraryScenario[], given: Scenario): Scenario => {
  if (given.story !== undefined || given.freePlay !== undefined || !given.title) return given;
  const story = library.find(({ scenario }) => releasedNamesOf(scenario).includes(storyName(given)))
    ?.scenario.story;
  return story === undefined ? given : { ...given, story };
};

/** Gives a scenario the title that a user typed. Another title makes a library story the user's own. */
export const renameStory = (
  library: readonly LibraryScenario[],
  scenario: Scenario,
  title: string,
): Scenario =>
  title === scenario.title
    ? scenario
    : identifyStory(library, { ...withoutStoryId(scenario), title });

/** Removes the ID from a copy of a library story to which a program has given its own title. */
export const withoutCopiedId = (library: readonly LibraryScenario[], given: Scenario): Scenario => {
  const original = library.find(({ id }) => id === given.story)?.scenario;
  const own = withoutStoryId(given);
  return original && !releasedNamesOf(original).includes(storyName(own)) ? own : given;
};
