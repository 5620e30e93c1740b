import { useCourseContext } from '../course/context.ts';
import { useSession } from '../store.ts';
import { shownSlide, useSlideIndex } from './slides.ts';
import { isRunAsSavedInItem } from './span.ts';

/**
 * Returns true if a lecture item is on screen and the lecturer has not changed its run. Free play's hints and
 * suggestions are then hidden.
 */
export const useIsLectureItemWithoutTools = (): boolean => {
  const isInLecture = useSlideIndex() !== null;
  const span = useCourseContext((context) => (isInLecture ? context.span : undefined));
  return useSession(
    ({ run }) =>
      span !== undefined &&
      run !== null &&
      shownSlide() !== undefined &&
      isRunAsSavedInItem(run.scenario, span),
  );
};
