import { ARROW, BULLET, excerpt, normalizeSpaces } from '../../text/characters.ts';
import { collapseSpaces } from '../../text/spaces.ts';
import { CourseError } from '../course.ts';

/** A multiple-choice question, for practice. */
export interface QuestionPart {
  readonly kind: 'question';
  readonly question: string;
  readonly options: readonly {
    readonly text: string;
    readonly isCorrect: boolean;
    readonly feedback: string;
  }[];
}

/** `- [ ]`, `-[x]`, `1. []`, `[✓]`, `- ( )` or `☐`. */
const CHECKBOX =
  /^[ \t]*(?:(?:[-*+•◦▪–—]|\d+[.)]|\(?[a-z][.)])[ \t]*)?(?:\[ ?([xX×*✓✔]?) ?\](?!\()|\( ?([*✓✔]?) ?\)|(?<=[-*+] ?)\(([xX])\)|([☐☑☒]))/;
const VERDICT = String.raw`(?=\**(?:Correct|Incorrect|Not quite|No|Yes|Right|Wrong)\**(?:[.,:;!]| [–—-]|$))`;
const BEFORE_VERDICT = new RegExp(String.raw`(?:${ARROW.source}|\s[-–—|]|[—:])\s*${VERDICT}`);
const FEEDBACK_LINE = new RegExp(
  String.raw`\n[ \t]*(?:>|[Ff]eedback:|(?:[-*] )?${VERDICT})|\n[ \t]{2,}[-*] `,
);
/** After an arrow, a short name and then the end of the clause, or a single word that is no verdict. */
const NOTATION =
  /^(?:(?:\p{L}\d*|\d+)['′]?(?:$|[,.;)]| (?:and|or|but|if|only|because|since|implies|[^\p{L}\d]))|(?!(?:in)?correct|right|wrong|yes|no)[^\s.!]+(?:$| ?[→,]))/iu;
const FORM = '"- [ ] text -> feedback"';

/** Hides code, in which an arrow is only an arrow. */
const maskCode = (text: string): string =>
  text.replace(/`[^`]*`/g, ({ length }) => '_'.repeat(length));

/** Splits an option at a sign that can only introduce its feedback. */
const splitClearly = (row: string): readonly [text: string, feedback: string] | null => {
  const joined = collapseSpaces(row);
  const masked = maskCode(joined);
  const match = BEFORE_VERDICT.exec(masked) ?? / -> /.exec(masked);
  const [text, found] = match === null ? [row, FEEDBACK_LINE.exec(row)] : [joined, match];
  return (
    found && [
      collapseSpaces(text.slice(0, found.index)),
      collapseSpaces(text.slice(found.index + found[0].length)),
    ]
  );
};

/** Splits an option at its first arrow that is not notation, as in `a → b`. */
const splitAtArrow = (row: string): readonly [text: string, feedback: string] => {
  const text = collapseSpaces(row);
  const arrows = [...maskCode(text).matchAll(new RegExp(ARROW, 'g'))];
  const after = ({ index, 0: arrow }: RegExpExecArray): string =>
    text.slice(index + arrow.length).trim();
  const arrow = arrows.find(
    (each) => !NOTATION.test(text.slice(each.index + each[0].length, each.index + 100).trim()),
  );
  return arrow === undefined ? [text, ''] : [text.slice(0, arrow.index).trim(), after(arrow)];
};

const splitRows = (body: string) => {
  const rows = [{ mark: '', text: '' }];
  for (const line of normalizeSpaces(body).split('\n')) {
    const [box, ...marks] = CHECKBOX.exec(line) ?? [];
    const last = rows.at(-1);
    if (box !== undefined) rows.push({ mark: marks.join(''), text: line.slice(box.length) });
    else if (last !== undefined) last.text += `\n${line}`;
  }
  return rows;
};

/** Reads the content of a `question` block. Throws a `CourseError`. */
export const parseQuestion = (body: string): QuestionPart => {
  const [question, ...rows] = splitRows(body);
  const options = rows.map(({ mark, text: row }) => {
    const [text, feedback] = splitClearly(row) ?? splitAtArrow(row);
    return { text, isCorrect: mark !== '' && mark !== '☐', feedback };
  });
  const correct = options.filter(({ isCorrect }) => isCorrect).length;
  const text = collapseSpaces(question?.text ?? '');
  if (options.length < 2 || correct !== 1)
    throw new CourseError(
      `The question ${excerpt(text)} has ${options.length < 2 ? 'fewer than two options' : `${correct} options marked as correct`}. Write each as ${FORM}, and exactly one with "[x]".`,
    );
  return { kind: 'question', question: text, options };
};

/** Finds a line of a `question` block that would become part of the option above it. */
export const findLostOption = (body: string): { offset: number; message: string } | null => {
  const lines = normalizeSpaces(body).split('\n');
  const first = lines.findIndex((line) => CHECKBOX.test(line));
  const indent = lines[first]?.search(/\S/) ?? 0;
  const offset = lines.findIndex(
    (line, index) =>
      !CHECKBOX.test(line) &&
      line.search(/\S/) <= indent &&
      (index > first
        ? BULLET.test(line) || /^\s*(?:[-*+] ?)?\[.?\]?\s/.test(line)
        : /^\s*[-*+] ?\[/.test(line) ||
          (BULLET.test(line) && ARROW.test(line) && index === first - 1)),
  );
  const message = `${excerpt(lines[offset]?.trim() ?? '')} has no box. Write each option as ${FORM}.`;
  return first < 0 || offset < 0 ? null : { offset, message };
};
