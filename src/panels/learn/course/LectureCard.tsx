import { courseAddress } from '../../../course/address.ts';
import { type Course, isLecture } from '../../../course/course.ts';
import {
  describeOmitted,
  describeUnpresented,
  hasFileContent,
} from '../../../course/lecture/omitted.ts';
import type { LoadedCourse } from '../../../course/load-course.ts';
import { LectureFileButton } from '../../author/share/LectureFileButton.tsx';
import frame from './Frame.module.css';
import { Card } from './Frame.tsx';
import { PresentButton } from './PresentButton.tsx';

interface LectureCardProps {
  /** The last version that loaded, which in the editor can be an edit behind. */
  readonly loaded: LoadedCourse;
  readonly course: Course;
  readonly address: string;
}

/** Presents a list of items, here or from one file. */
export const LectureCard = ({ address, course, loaded }: LectureCardProps) => {
  const unpresented = describeUnpresented(loaded);
  const omitted = describeOmitted(loaded);
  return (
    <Card title="Lecture">
      <PresentButton address={address} look={isLecture(course) ? 'accent' : 'plain'} />
      {unpresented !== null && <p className={frame['note']}>{unpresented}</p>}
      {isLecture(course) && <a href={courseAddress(course, 'read')}>Read or print</a>}
      {hasFileContent(loaded) && <LectureFileButton course={course} />}
      {omitted !== null && <p className={frame['note']}>{omitted}</p>}
    </Card>
  );
};
