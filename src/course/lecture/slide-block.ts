import { normalizeLineBreaks } from '../../text/characters.ts';
import { CourseError, type SlideBlock } from '../course.ts';

/** Every release has escaped text that starts with a fence, so no stored text has such a line. */
const OPENING = /^(`{3,}|~{3,})\s*slide(?:[:\s]|$)(.*)/i;

// biome-ignore lint/suspicious/noControlCharactersInRegex: a terminal's colour code starts with one
const COLOUR_CODE = /\u001b(?:\[[\d;:]*[mK]|\(B)/g;
/** Word, PowerPoint and Pages copy a line break inside a paragraph as one of these. */
const SOFT_BREAK = /[\v\u2028\u2029]/g;

/** Splits a text into lines without colour codes, and without unusual or trailing spaces. Tabs and soft breaks between words stay. */
const tidyLines = (text: string): readonly string[] =>
  text.split('\n').map((line) =>
    line
      .replace(COLOUR_CODE, '')
      .replace(/[\u200b\ufeff]/g, '')
      .replace(/^\s+/, (indent) => indent.replaceAll('\t', '    '))
      .replace(SOFT_BREAK, '\v')
      .replace(/(?![\t\v])[\s\p{Cc}]/gu, ' ')
      .trimEnd()
      .normalize(),
  );

interface SlideParts {
  readonly title: string;
  readonly markdown: string;
  readonly blankCount: number;
}

/** A stored slide keeps its soft breaks, so that its course keeps the checksum that hand-ins state. */
const splitStoredSlide = (text: string): SlideParts => {
  const [title = '', ...lines] = tidyLines(text);
  const indent = Math.min(...lines.filter(Boolean).map((line) => line.search(/\S/)));
  const blankCount = Math.max(0, lines.findIndex(Boolean));
  const body = lines.slice(blankCount).map((line) => line.slice(indent));
  return {
    title: title.trim().replace(/\s+/g, ' '),
    markdown: body.join('\n').trimEnd(),
    blankCount,
  };
};

/** Returns a slide's title, its Markdown without a common indentation, and the number of blank lines between them. */
export const splitSlide = (text: string): SlideParts =>
  splitStoredSlide(text.replace(SOFT_BREAK, '\n'));

const findClosingFence = (lines: readonly string[], start: number, fence: string): number => {
  const end = lines.findIndex((line, index) => index > start && line.trim().startsWith(fence));
  const found = lines[end]?.trim() ?? '';
  if (/^[`~]+$/.test(found)) return end;
  throw new CourseError(
    end < 0 || OPENING.test(found)
      ? `Line ${start + 1}: This slide is not closed. Add a line "${fence}" after its content.`
      : `Line ${end + 1}: The slide from line ${start + 1} is still open. Close it with a line "${fence}". Inside a slide, a figure is a line "figure: …", and code needs a longer fence around the slide.`,
  );
};

/**
 * Takes the slide blocks out of a course file. Throws a `CourseError` if one is not closed.
 * @returns the slides by the number of their first line, and the file with an empty paragraph on each such line
 */
export const extractSlides = (
  source: string,
): { readonly rest: string; readonly slides: ReadonlyMap<number, SlideBlock> } => {
  const text = normalizeLineBreaks(source);
  const rest = text.split('\n');
  const lines = tidyLines(text);
  const slides = new Map<number, SlideBlock>();
  for (let index = 0; index < lines.length; index++) {
    const [, fence, heading] = OPENING.exec(lines[index]?.trim() ?? '') ?? [];
    if (fence === undefined) continue;
    const end = findClosingFence(lines, index, fence);
    const { blankCount, markdown, title } = splitStoredSlide(
      [heading, ...rest.slice(index + 1, end)].join('\n'),
    );
    slides.set(index + 1, {
      kind: 'slide',
      text: `${title}\n${markdown}`,
      line: index + 1 + blankCount,
    });
    rest.fill('', index, end + 1);
    rest[index] = '\\';
    index = end;
  }
  return { rest: rest.join('\n'), slides };
};

/** Matches fenced code, or else a comment's line. */
const CODE_OR_COMMENT = /^ *(`{3,}|~{3,})[^`\n]*$[\s\S]*?(?:^ *\1|$(?![\s\S]))|^( *\/\/).*/gm;

/** Returns a slide whose comments have lost their words. Their lines stay, since they can separate others. */
export const withoutComments = (block: SlideBlock): SlideBlock => {
  const { markdown, title } = splitSlide(block.text);
  const kept = markdown.replace(CODE_OR_COMMENT, (code, _, start?: string) => start ?? code);
  return kept === markdown ? block : { ...block, text: `${title}\n${kept}` };
};

/** Formats a slide as lines of a course file, in a fence that nothing in its text can close. */
export const formatSlide = ({ text }: SlideBlock): readonly string[] => {
  const { markdown, title } = splitStoredSlide(text);
  const lengths = markdown.match(/`{3,}/g)?.map(({ length }) => length + 1) ?? [];
  const fence = '`'.repeat(Math.max(3, ...lengths));
  return [`${fence}slide ${title}`.trimEnd(), markdown, fence];
};
