import { useCallback, useMemo, useState } from 'react';
import { readInputFile } from '../../../../course/homework/archives.ts';
import type { ClassMarks } from '../../../../course/homework/marking.ts';
import { type FilledSheet, fillSheet } from '../../../../course/homework/platform/fill-sheet.ts';
import {
  chooseColumn,
  type GradeSheet,
  parseGradeSheet,
} from '../../../../course/homework/platform/grade-sheet.ts';
import { messageOf, useAsync } from '../../../common/use-async.ts';
import { useClassFiles } from '../open-files.ts';

/** The lecturer's grade sheet, as far as it could be read and filled in. */
export interface SheetState {
  readonly file: File | null;
  readonly sheet: GradeSheet | null | undefined;
  readonly column: string;
  readonly onColumn: (title: string) => void;
  readonly replaceGrades: boolean;
  readonly onReplaceGrades: (replaceGrades: boolean) => void;
  readonly filled?: FilledSheet;
  readonly error: string | undefined;
}

const fill = (
  sheet: GradeSheet,
  title: string,
  chosen: string,
  marks: ClassMarks,
  replaceGrades: boolean,
): Partial<SheetState> => {
  try {
    const column = chooseColumn(
      sheet,
      title,
      sheet.columns.find((each) => each.title === chosen)?.title,
    );
    return { column: column.title, filled: fillSheet(sheet, column, marks, replaceGrades) };
  } catch (error) {
    return { error: messageOf(error) };
  }
};

/** Reads the grade sheet that was added, and fills in an assignment's marks. */
export const useGradeSheet = (title: string, marks: ClassMarks): SheetState => {
  const file = useClassFiles((state) => state.sheet);
  const [column, onColumn] = useState('');
  // The request is for one sheet, so that it cannot replace the grades of a later one.
  const [replaced, setReplaced] = useState<File | null>(null);
  const replaceGrades = file !== null && replaced === file;
  const onReplaceGrades = (isOn: boolean): void => setReplaced(isOn ? file : null);
  const { value: sheet, error } = useAsync(
    useCallback(async () => file && parseGradeSheet(await readInputFile(file)), [file]),
  );
  const result = useMemo(
    () => sheet && fill(sheet, title, column, marks, replaceGrades),
    [column, marks, replaceGrades, sheet, title],
  );
  return { file, sheet, column, onColumn, replaceGrades, onReplaceGrades, error, ...result };
};
