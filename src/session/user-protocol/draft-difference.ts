import { maxBy } from 'es-toolkit/array';
import { codeFileNameOf } from './file-name.ts';

/** A line of code that distinguishes a draft from the other drafts with the same file name. */
export interface DistinguishingDraftLine {
  /** Such as "Line 12" or "Without". */
  readonly label: string;
  readonly code: string;
}

const linesOf = (source: string): readonly string[] =>
  source.split('\n').map((line) => line.trim());

/** Returns a line that a draft has and other drafts of the same name lack, or else one that it lacks. */
export const findDistinguishingLine = (
  source: string,
  drafts: readonly string[],
): DistinguishingDraftLine | null => {
  const name = codeFileNameOf(source);
  const others = drafts
    .filter((each) => each !== source && codeFileNameOf(each) === name)
    .map(linesOf);
  const lines = linesOf(source);
  const countLacking = (line: string): number =>
    line === '' ? 0 : others.filter((other) => !other.includes(line)).length;
  const rarest = maxBy(lines, countLacking) ?? '';
  if (countLacking(rarest) > 0) return { label: `Line ${lines.indexOf(rarest) + 1}`, code: rarest };
  const missing = others.flat().find((line) => line !== '' && !lines.includes(line));
  return missing === undefined ? null : { label: 'Without', code: missing };
};
