import type { ClassMarks } from '../../../../course/homework/marking.ts';
import {
  createFeedbackZip,
  recipientsOf,
} from '../../../../course/homework/platform/feedback-zip.ts';
import type { LoadedCourse } from '../../../../course/load-course.ts';
import { formatCount } from '../../../../kit/presentation/words.ts';
import { shareUrl } from '../../../../session/routing/public-site.ts';
import { Button } from '../../../../ui/Button.tsx';
import { FileButton } from '../../../../ui/FileButton.tsx';
import { Select } from '../../../../ui/Select.tsx';
import { Status } from '../../../../ui/Status.tsx';
import { fileNameOf, saveFile } from '../../../../ui/save-file.ts';
import { Card, ProblemMessage } from '../CoursePageFrame.tsx';
import frame from '../Frame.module.css';
import { useSubmittedFiles } from '../open-files.ts';
import { ReplaceGradesList } from './ReplaceGradesList.tsx';
import type { GradeSheetState } from './use-grade-sheet.ts';

interface ReturnProps {
  readonly course: LoadedCourse;
  readonly marks: ClassMarks;
}

const saveFeedback = ({ course, marks }: ReturnProps, sheet: GradeSheetState['filled']): void => {
  const zip = createFeedbackZip(course, marks, shareUrl('').replace(/[?#].*/, ''), sheet);
  saveFile(
    `${fileNameOf(`${course.title} feedback`)}.zip`,
    new Blob([new Uint8Array(zip)], { type: 'application/zip' }),
  );
};

const saveSheet = ({ title }: LoadedCourse, csv: string): void =>
  saveFile(
    `${fileNameOf(`${title} grades`)}.csv`,
    new Blob([csv], { type: 'text/csv;charset=utf-8' }),
  );

/** The files to upload to Moodle or Canvas: the filled grade sheet and the feedback. */
export const MarksDownloadCard = ({ course, marks, ...state }: ReturnProps & GradeSheetState) => {
  const { column, error, file, filled, onColumn, sheet } = state;
  const platform = marks.students.find(({ submitter }) => submitter)?.submitter?.platform;
  const { length } = recipientsOf(marks, filled);
  if (platform === undefined && file === null) return null;
  const columns = (sheet?.columns ?? []).map(({ title }) => ({ value: title, label: title }));
  const source = platform === 'Canvas' ? 'the exported gradebook' : 'the grading worksheet';
  return (
    <Card title={`Upload to ${sheet?.platform ?? platform ?? 'Moodle or Canvas'}`}>
      <ReplaceGradesList {...state} />
      <div className={frame['row']}>
        {columns.length > 1 && (
          <Select
            label="Gradebook column"
            choices={[{ value: '', label: 'Choose a column' }, ...columns]}
            value={column}
            onChange={onColumn}
          />
        )}
        <Button
          large
          variant="accent"
          disabled={!filled}
          onClick={() => filled && saveSheet(course, filled.csv)}
        >
          Download grade sheet
        </Button>
        <Button
          large
          disabled={length === 0}
          onClick={() => saveFeedback({ course, marks }, filled)}
        >
          Download feedback
        </Button>
        <FileButton onFiles={([chosen]) => chosen && useSubmittedFiles.setState({ sheet: chosen })}>
          {file ? 'Replace grade sheet' : 'Choose grade sheet'}
        </FileButton>
      </div>
      <Status>
        {file ? filled?.summary : `Add ${source} to have its grades filled in.`} Feedback is ready
        for {formatCount(length, 'student')}.
      </Status>
      <ProblemMessage text={error && `${file?.name}: ${error}`} />
    </Card>
  );
};
