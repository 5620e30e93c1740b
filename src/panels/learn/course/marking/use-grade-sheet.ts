import { useCallback, useMemo, useState } from 'react';
import { readInputFile } from '../../../../course/homework/archives.ts';
import type { ClassMarks } from '../../../../course/homework/marking.ts';
import { type FilledSheet, fillSheet } from '../../../../course/homework/platform/fill-sheet.ts';
import {
  chooseColumn,
  type GradeSheet,
  parseGradeSheet,
} from '../../../../course/homework/platform/grade-sheet.ts';
import { errorMessageOf, useAsync } from '../../../common/use-async.ts';
import { useSubmittedFiles } from '../open-files.ts';

/**
 * Which of the sheet's existing grades to overwrite: true for every grade that differs from the new mark, or else the
 * platform IDs of the students.
 */
type Replaced = true | readonly string[];

const NONE: Replaced = [];

/** The lecturer's grade sheet, as far as it could be read and filled in. */
export interface GradeSheetState {
  readonly file: File | null;
  readonly sheet: GradeSheet | null | undefined;
  readonly column: string;
  readonly onColumn: (title: string) => void;
  readonly replaced: Replaced;
  readonly onReplace: (replaced: Replaced) => void;
  /** The students who have handed in again since they were graded, and whose new mark differs from that grade. */
  readonly resubmitted?: readonly { readonly id: string; readonly text: string }[];
  readonly filled?: FilledSheet;
  readonly error: string | undefined;
}

const listResubmitted = ({ students }: FilledSheet): NonNullable<GradeSheetState['resubmitted']> =>
  [...students].flatMap(([id, { grade, mark, name, notes }]) =>
    notes.some(({ kind }) => kind === 'Handed in again')
      ? { id, text: `${name}: replace ${grade} with ${mark}` }
      : [],
  );

const fill = (
  sheet: GradeSheet,
  title: string,
  chosen: string,
  marks: ClassMarks,
  replaced: Replaced,
): Partial<GradeSheetState> => {
  try {
    const column = chooseColumn(
      sheet,
      title,
      sheet.columns.find((each) => each.title === chosen)?.title,
    );
    return {
      column: column.title,
      filled: fillSheet(sheet, column, marks, replaced),
      resubmitted: listResubmitted(fillSheet(sheet, column, marks)),
    };
  } catch (error) {
    return { error: errorMessageOf(error) };
  }
};

/** Reads the grade sheet that was added, and fills in an assignment's marks. */
export const useGradeSheet = (title: string, marks: ClassMarks): GradeSheetState => {
  const file = useSubmittedFiles((state) => state.sheet);
  const [column, onColumn] = useState('');
  // The choice of grades to replace is stored with its file, so that it does not apply to a sheet that is added later.
  const [request, setRequest] = useState<{ file: File | null; replaced: Replaced }>();
  const replaced = request?.file === file ? request.replaced : NONE;
  const onReplace = (next: Replaced): void => setRequest({ file, replaced: next });
  const { value: sheet, error } = useAsync(
    useCallback(async () => file && parseGradeSheet(await readInputFile(file)), [file]),
  );
  const result = useMemo(
    () => sheet && fill(sheet, title, column, marks, replaced),
    [column, marks, replaced, sheet, title],
  );
  return { file, sheet, column, onColumn, replaced, onReplace, error, ...result };
};
