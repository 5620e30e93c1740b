import type { Course } from '../../../course/course.ts';
import { Button } from '../../../ui/Button.tsx';
import { Status } from '../../../ui/Status.tsx';
import { useAsyncAction } from '../../common/use-async.ts';
import styles from './SharePopover.module.css';

const download = async (course: Course): Promise<string> =>
  (await import('./download-html.ts')).downloadLecture(course);

/** Saves a list of items as one HTML file that presents them. */
export const LectureFileButton = ({
  course,
  label = 'Download as HTML',
}: {
  readonly course: Course;
  readonly label?: string;
}) => {
  const { status, error, run } = useAsyncAction();
  return (
    <>
      <Button
        large
        tip="One file that plays offline on any computer"
        onClick={() =>
          run(
            () => download(course),
            (confirmation) => confirmation,
          )
        }
      >
        {label}
      </Button>
      <Status className={error ? styles['bad'] : status ? styles['note'] : 'unseen'}>
        {error ?? status}
      </Status>
    </>
  );
};
