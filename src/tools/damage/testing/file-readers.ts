import { formatSweep, readSweep } from '../../../compare/sweeps/sweep-file.ts';
import { parseChapter } from '../../../course/chapters/chapter.ts';
import { describeDiagram, formatDiagram, parseDiagram } from '../../../course/diagrams/notation.ts';
import {
  formatGradeSheet,
  parseGradeSheet,
} from '../../../course/homework/platform/grade-sheet.ts';
import { formatStudentFile, parseStudentFile } from '../../../course/homework/submission.ts';
import { readLab } from '../../../labs/lab-file.ts';
import { mutateJson, mutateText } from './mutate.ts';
import { defineReader, expectReadBack, type ParserWithSamples, refuse } from './reader.ts';
import { collectSamples, RELEASED } from './samples.ts';

const MOODLE_SHEET = `Identifier,Full name,ID number,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade),Feedback comments
Participant 1,Student A,001,Submitted,,15.00,Yes,-,
Participant 2,"B, Student",002,Submitted,7.50,15.00,No,-,
`;

/** The readers of files that need no protocol. */
export const fileReaders: readonly ParserWithSamples[] = [
  defineReader(
    'chapter',
    () => collectSamples(['docs', 'course/chapters'], /^# chapter/i),
    mutateText,
    (text) => parseChapter(text),
  ),
  defineReader(
    'lab-file',
    () => collectSamples(['docs', 'labs'], /^# lab/i),
    mutateText,
    (text) => readLab(text),
  ),
  defineReader(
    'hand-in',
    () => collectSamples([RELEASED], /"format": ?"quorate-/),
    mutateJson,
    parseStudentFile,
    (file) => expectReadBack('hand-in', file, () => parseStudentFile(formatStudentFile(file))),
  ),
  defineReader(
    'grade-sheet',
    () => [MOODLE_SHEET, ...collectSamples(['course/homework'], /^Student,.*\n/)],
    mutateText,
    parseGradeSheet,
    ({ columns: [column] }, text) => {
      const sheet = parseGradeSheet(text);
      return (
        column &&
        expectReadBack(
          'sheet',
          sheet.students,
          () => parseGradeSheet(formatGradeSheet(sheet, column, new Map())).students,
        )
      );
    },
  ),
  defineReader(
    'diagram',
    () => collectSamples(['docs', 'course/diagrams'], /->|→|send/i),
    mutateText,
    parseDiagram,
    (diagram) => {
      describeDiagram(diagram);
      return expectReadBack('diagram', diagram, () => parseDiagram(formatDiagram(diagram)));
    },
  ),
  defineReader(
    'sweep-file',
    () => collectSamples(['docs', 'compare/sweeps'], /"measures"/),
    mutateJson,
    (text) => {
      const read = readSweep(text);
      return read.kind === 'problem' ? refuse(read.sentence) : read.sweep;
    },
    (sweep) =>
      expectReadBack('sweep', { kind: 'sweep', sweep }, () => readSweep(formatSweep(sweep))),
  ),
];
