import { courseAddress } from '../../../course/address.ts';
import { type Course, isLecture } from '../../../course/course.ts';
import {
  describeOmitted,
  describeUnpresented,
  hasFileContent,
} from '../../../course/lecture/omitted.ts';
import type { LoadedCourse } from '../../../course/load-course.ts';
import { LectureFileButton } from '../../author/share/LectureFileButton.tsx';
import { Card } from './CoursePageFrame.tsx';
import frame from './Frame.module.css';
import { PresentButton } from './PresentButton.tsx';

interface LectureCardProps {
  /**
   * The latest version of the course that loaded successfully. In the editor, it can be one edit older than `course`.
   */
  readonly loaded: LoadedCourse;
  readonly course: Course;
  readonly address: string;
}

/** The Lecture card, whose buttons present a course's items on this site or download them as one HTML file. */
export const LectureCard = ({ address, course, loaded }: LectureCardProps) => {
  const unpresented = describeUnpresented(loaded);
  const omitted = describeOmitted(loaded);
  return (
    <Card title="Lecture">
      <PresentButton address={address} variant={isLecture(course) ? 'accent' : 'plain'} />
      {unpresented !== null && <p className={frame['note']}>{unpresented}</p>}
      {isLecture(course) && <a href={courseAddress(course, 'read')}>Read or print</a>}
      {hasFileContent(loaded) && <LectureFileButton course={course} />}
      {omitted !== null && <p className={frame['note']}>{omitted}</p>}
    </Card>
  );
};
