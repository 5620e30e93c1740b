import { type StoryIdentity, storyName } from '../../sim/scenario/origin.ts';
import { type FollowedCourse, isAssignedWork, useCourseContext } from './context.ts';

/**
 * Returns the key under which these courses or lessons list a story. A path that an earlier release stored lists a
 * library story by the title that it had then.
 */
export const storyNameOnPaths = (
  paths: readonly (FollowedCourse | null)[],
  story: StoryIdentity,
): string => {
  const name = storyName(story);
  const released = `${story.protocol}: ${story.title}`;
  const step = paths
    .flatMap((path) => path?.steps ?? [])
    .find(
      ({ match, slide }) => match === name || match === released || slide?.address === `#/${name}`,
    );
  return step?.match ?? name;
};

/** Returns the index of a story on a path, or -1. */
export const indexOfStory = (path: FollowedCourse | null, story: StoryIdentity): number => {
  const name = storyNameOnPaths([path], story);
  return path?.steps.findIndex(({ match }) => match === name) ?? -1;
};

/** Returns true if a story is part of the open assignment, and not a detour from it. */
export const isAssignedStory = (story: StoryIdentity): boolean =>
  isAssignedWork(useCourseContext.getState(), storyName(story));
