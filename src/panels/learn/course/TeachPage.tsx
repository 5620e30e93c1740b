import { useMemo } from 'react';
import { courseAddress, readCourseAddress } from '../../../course/address.ts';
import { activeCourseAddress, useCourseContext } from '../../../session/course/context.ts';
import { CourseNavigation } from './CourseNavigation.tsx';
import { Card, CoursePageFrame } from './CoursePageFrame.tsx';
import frame from './Frame.module.css';
import { BuiltInLectures, StoredLectures } from './Lectures.tsx';

/** A lecturer's tasks: presenting, assigning, editing and marking. */
export const TeachPage = () => {
  const address = useCourseContext(activeCourseAddress);
  const course = useMemo(() => readCourseAddress(address), [address]);
  return (
    <CoursePageFrame
      title="Teach"
      help="homework"
      navigation={<CourseNavigation current="teach" />}
    >
      <h1>Teach</h1>
      <BuiltInLectures />
      <StoredLectures />
      <div className={frame['tiles']}>
        <Card title="Assign">
          <p>Choose stories, exercises, challenges and labs, and send your students one link.</p>
          <a href="#/course/edit">Create an assignment</a>
        </Card>
        <Card title="Edit">
          <p>
            Adapt “{course.title}”, or export it as a SCORM package, a question bank or a worksheet.
          </p>
          <a href={courseAddress(course, 'edit')}>Edit or export this course</a>
        </Card>
        <Card title="Mark">
          <p>Drop the files that your students handed in, and get a table of marks.</p>
          <a href="#/course/mark">Mark homework</a>
        </Card>
      </div>
      <p>
        Help explains how to <a href="#/help/teaching">give a lecture</a>,{' '}
        <a href="#/help/homework">set homework</a> and <a href="#/help/writing-labs">write a lab</a>
        .
      </p>
    </CoursePageFrame>
  );
};
