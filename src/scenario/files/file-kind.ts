import { isNotation } from '../../check/notation/is-notation.ts';
import { resemblesSchedule } from '../../check/schedules/resembles-schedule.ts';
import { ARROW, normalizeSpaces } from '../../text/characters.ts';
import { cleanText, skipComments } from '../../text/clean-text.ts';
import { splitHeading } from '../../text/document.ts';

/** The kinds of file that users open. `scenario` is JSON, and `run` is an exported run. */
export type FileKind =
  | 'story'
  | 'scenario'
  | 'run'
  | 'sweep'
  | 'history'
  | 'answers'
  | 'course'
  | 'chapter'
  | 'lab'
  | 'solution'
  | 'diagram'
  | 'link'
  | 'binary'
  | 'unknown';

const LAB_BLOCK = /^(?:`{3,}|~{3,}) ?(?:starter|judge)\b/im;
const CHAPTER_BLOCK = /^(?:`{3,}|~{3,}) ?(?:question|explain|figure|widget)\b/im;
const SLIDE_BLOCK = /^[^\S\r\n]*(?:`{3,}|~{3,})\s*slide/im;
const COURSE_HEADING = /^[^\S\n]*#\s*(?:course|assignment|lesson)\s*:/im;
const EVENT = String.raw`[\p{L}\p{N}_.^']{1,12}`;
const MESSAGE = new RegExp(`(${EVENT}) ?(?:${ARROW.source}| to )`, 'gu');

/** Returns whether a text has a message from an event that another of its lines lists. */
const hasMessage = (text: string): boolean => {
  const lines = normalizeSpaces(text).split(/[\r\n;]/);
  const processes = lines.filter(
    (line) => /^\W*(?:\w{1,12}\**:|p\d)[^()]*$/i.test(line) && !ARROW.test(line),
  );
  const events = new Set(
    processes.flatMap((line) => line.match(new RegExp(EVENT, 'gu'))?.slice(1) ?? []),
  );
  return (
    processes.length >= 2 &&
    lines.some(
      (line) =>
        !processes.includes(line) &&
        [...line.matchAll(MESSAGE)].some(([, from = '']) => events.has(from)),
    )
  );
};

/** Recognises a file by its content, even if it contains errors. */
export const detectFileKind = (raw: string): FileKind => {
  if (/^(?:%PDF|\{\\rtf)|\0/.test(raw.slice(0, 2_000))) return 'binary';
  const top = raw.slice(0, 10_000);
  const titled = (['chapter', 'lab'] as const).find((kind) => splitHeading(top, kind) !== null);
  const hasCourseHeading = titled === undefined && COURSE_HEADING.test(top);
  // A slide can contain anything, and cleaning would keep only its content.
  if (hasCourseHeading && SLIDE_BLOCK.test(raw)) return 'course';
  const text = cleanText(raw.slice(0, 2_000_000));
  const start = skipComments(text);
  if (/^<?(?:https?:\/\/[^\s#]*)?#\/\w/.test(text.trimStart()) && !/\(.*ends/.test(text))
    return 'link';
  if (/^[{[]/.test(start)) {
    if (/"format"\s*:\s*"quorate-run"/.test(start)) return 'run';
    if (/"format"\s*:\s*"quorate-(?:answers|submission|progress)"/.test(start)) return 'answers';
    if (/"(?:vary|measures|scenario|trials)"\s*:/.test(start)) return 'sweep';
    if (/"(?:protocol|untilMicros)"\s*:/.test(start)) return 'scenario';
  }
  if (LAB_BLOCK.test(raw)) return 'lab';
  if (CHAPTER_BLOCK.test(raw)) return 'chapter';
  if (/^def \w+\(/m.test(text)) return 'solution';
  if (/^[ \t]*(?:#.{0,500}\(.{0,50}ends|(?:on|protocol:?) +[\w-]+ *$)/im.test(text)) return 'story';
  if (COURSE_HEADING.test(text)) return 'course';
  if (/^(?:export (?:default|const|function)\b|import .* from ['"‘“]quorate)/m.test(text))
    return 'solution';
  if (isNotation(raw)) return 'history';
  if (/invoke/i.test(start) && (titled === undefined || /[":]invoke\b/.test(start)))
    return 'history';
  if (
    titled === undefined &&
    /^\s*(?:#|\/\/)/.test(text) &&
    /^[ \t]*(?:on\s|with\s|[\d.]+ ?m?s\s)/im.test(text)
  )
    return 'story';
  if (hasMessage(top)) return 'diagram';
  if (titled === undefined && resemblesSchedule(raw)) return 'history';
  return titled ?? (hasCourseHeading ? 'course' : 'unknown');
};

const RUN_IT = 'Drop it on the page or run it with the "sim" command.';

/** For each kind of file, the error to show where another kind was expected. */
export const wrongKindMessages: Readonly<Record<FileKind, string>> = {
  story: `This file is a story. ${RUN_IT}`,
  scenario: `This file is a scenario. ${RUN_IT}`,
  run: `This file is an exported run. ${RUN_IT}`,
  link: 'This text is a link. Open it in the browser.',
  sweep: 'This file is a sweep. Drop it on the page or run it with the "sweep" command.',
  history:
    'This file is a recorded history. Drop it on the page or pass it to the "check" command.',
  answers:
    'This file contains a student’s answers, not a scenario. Drop it on the page or pass it to "course mark".',
  course: 'This file is a course. Drop it on the page or pass it to the "course" command.',
  chapter: 'This file is a chapter. Drop it on the page to read it.',
  lab: 'This file is a lab. Drop it on the page or pass it to the "lab" command.',
  solution:
    'This file is code. If it solves a lab, open that lab and drop the file there, or pass it to "lab check".',
  diagram: 'This file is a message diagram. Drop it on the page to open it in the diagram editor.',
  binary:
    'This is not a plain text file. If it is a Word, RTF or PDF document, save it as plain text (.txt).',
  unknown:
    'This is not a scenario. A story starts with a heading such as "# My story (ends 2 s)", and JSON starts with "{".',
};
