import { useState } from 'react';
import { CourseError } from '../../../course/course.ts';
import { submissionLimits } from '../../../course/homework/submission.ts';
import type { LoadedCourse } from '../../../course/load-course.ts';
import { countPendingAnswers, listUnscoredLabs } from '../../../course/progress.ts';
import { formatCount, formatList } from '../../../kit/presentation/words.ts';
import { readStudentWork } from '../../../session/course/stored-work.ts';
import { Button } from '../../../ui/Button.tsx';
import { useAsyncAction } from '../../common/use-async.ts';
import { ActionStatus, Card } from './CoursePageFrame.tsx';
import frame from './Frame.module.css';
import { downloadSubmission } from './student-files.ts';

/** The form that saves a student's work as one file. */
export const HandInForm = ({
  course,
  unfinished,
}: {
  readonly course: LoadedCourse;
  readonly unfinished: number;
}) => {
  const [name, setName] = useState('');
  const [studentId, setStudentId] = useState('');
  const action = useAsyncAction();
  const work = readStudentWork(course.items);
  const pending = countPendingAnswers(work);
  const drafts = listUnscoredLabs(course.items, work).map(({ title }) => `“${title}”`);
  const save = (): string => {
    if (name.trim() === '') throw new CourseError('Enter your name first.');
    return downloadSubmission(course, name.trim(), studentId.trim());
  };
  return (
    <Card title="Hand in">
      <form
        className={frame['stack']}
        onSubmit={(event) => {
          event.preventDefault();
          action.run(
            save,
            (file) =>
              `Saved ${file}. Now send this file to your lecturer: nothing is uploaded from here.`,
          );
        }}
      >
        <label className={frame['field']}>
          Your name
          <input
            autoComplete="name"
            maxLength={submissionLimits.nameCharacters}
            value={name}
            onChange={({ target }) => setName(target.value)}
          />
        </label>
        <label className={frame['field']}>
          Student ID (optional)
          <input
            maxLength={submissionLimits.nameCharacters}
            value={studentId}
            onChange={({ target }) => setStudentId(target.value)}
          />
        </label>
        {unfinished > 0 && (
          <p className={frame['note']}>
            {formatCount(unfinished, 'item is', 'items are')} not finished yet.
          </p>
        )}
        {pending > 0 && (
          <p className={frame['note']}>
            {formatCount(pending, 'answer is', 'answers are')} not in your points yet, because you
            have not seen the outcome. Marking counts {pending === 1 ? 'it' : 'them'}.
          </p>
        )}
        {drafts.length > 0 && (
          <p className={frame['note']}>
            Your file has your draft for {formatList(drafts)}. Marking grades it, even if you have
            not checked it, so your mark can be higher than your points here.
          </p>
        )}
        <Button large type="submit" variant={unfinished === 0 ? 'accent' : 'plain'}>
          Download file to hand in
        </Button>
      </form>
      <ActionStatus {...action} />
    </Card>
  );
};
