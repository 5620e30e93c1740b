import { openSlide } from '../../../session/lecture/slides.ts';
import { pageLayoutActions } from '../../../session/page/layout.ts';
import { setAuthoring } from '../../../session/story/authoring.ts';
import { Button, type ButtonVariant } from '../../../ui/Button.tsx';
import { useAsyncAction } from '../../common/use-async.ts';
import { ProblemMessage } from './CoursePageFrame.tsx';
import { openCourse } from './open-course.ts';

const present = (): void => {
  setAuthoring(false);
  pageLayoutActions.present(true);
  openSlide(0);
};

/** Presents the lecture at an address from its first slide. */
export const PresentButton = ({
  address,
  variant,
}: {
  readonly address: string;
  readonly variant: ButtonVariant;
}) => {
  const { error, open } = useAsyncAction();
  return (
    <>
      <Button
        large
        variant={variant}
        tip="Page Down and Page Up go through every slide"
        onClick={() => open((signal) => openCourse(address, signal), present)}
      >
        Present
      </Button>
      <ProblemMessage text={error} />
    </>
  );
};
