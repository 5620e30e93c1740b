import { type StoryIdentity, storyName } from '../../sim/scenario/origin.ts';
import { isAssignedWork, type Path, useCourseContext } from './context.ts';

/** Returns a story's name on these paths. One that an earlier release stored names a library story by its title then. */
export const nameOn = (paths: readonly (Path | null)[], story: StoryIdentity): string => {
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
export const indexOfStory = (path: Path | null, story: StoryIdentity): number => {
  const name = nameOn([path], story);
  return path?.steps.findIndex(({ match }) => match === name) ?? -1;
};

/** Whether a run is homework, and no detour from it. */
export const isAssignedStory = (story: StoryIdentity): boolean =>
  isAssignedWork(useCourseContext.getState(), storyName(story));
