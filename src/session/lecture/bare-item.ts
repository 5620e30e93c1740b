import { useCourseContext } from '../course/context.ts';
import { useSession } from '../store.ts';
import { shownSlide, useSlideIndex } from './slides.ts';
import { isAsSaved } from './span.ts';

/** Returns whether a lecture's item is shown and the lecturer has not acted in it. Free play's aids are then hidden. */
export const useIsBareItem = (): boolean => {
  const isInLecture = useSlideIndex() !== null;
  const span = useCourseContext((context) => (isInLecture ? context.span : undefined));
  return useSession(
    ({ run }) =>
      span !== undefined &&
      run !== null &&
      shownSlide() !== undefined &&
      isAsSaved(run.scenario, span),
  );
};
