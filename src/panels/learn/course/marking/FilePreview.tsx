import { useCallback } from 'react';
import { courseAddress } from '../../../../course/address.ts';
import { createAssignment } from '../../../../course/course.ts';
import { readInputFile } from '../../../../course/homework/archives.ts';
import { type AnswersFile, parseStudentFile } from '../../../../course/homework/submission.ts';
import { normalizeLink } from '../../../../scenario/links/link-text.ts';
import { useAsync } from '../../../common/use-async.ts';
import { Card, ProblemMessage } from '../CoursePageFrame.tsx';
import frame from '../Frame.module.css';

const SavedAnswers = ({ answers, link, title }: AnswersFile) => {
  const story = normalizeLink(link);
  return (
    <>
      {[...answers.entries()].map(([number, { question, predicted, answer }]) => (
        <div key={number}>
          <b>{question}</b>
          <p>Prediction: {predicted ?? 'none'}</p>
          <p className={frame['note']}>Correct answer according to the file: {answer}</p>
        </div>
      ))}
      <p>
        <a href={story}>Open the story</a> ·{' '}
        <a href={courseAddress(createAssignment(title ?? 'Saved answers', [story]), 'mark')}>
          Mark against the story in this file
        </a>
      </p>
    </>
  );
};

/** Shows what a student's file says, before an assignment is chosen. */
export const FilePreview = ({ file }: { readonly file: File }) => {
  const { value, error } = useAsync(
    useCallback(async () => parseStudentFile(await readInputFile(file)), [file]),
  );
  return (
    <Card title={file.name}>
      <ProblemMessage text={error} />
      {value && (
        <p>
          Answers to “{value.title ?? 'Untitled scenario'}”{'name' in value && ` by ${value.name}`}.
        </p>
      )}
      {value?.format === 'quorate-answers' && <SavedAnswers {...value} />}
    </Card>
  );
};
