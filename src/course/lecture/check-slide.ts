import { formatInteger } from '../../kit/presentation/words.ts';
import { quoted } from '../../scenario/wording.ts';
import { CourseError, courseLimits, type SlideBlock } from '../course.ts';
import { FigureLineError } from './figures/figure-error.ts';
import { splitSlide } from './slide-block.ts';
import { findSlideMistake, parseSlide } from './slide-content.ts';
import { loadSlidePicture } from './slide-figure.ts';

/** A slide's first mistake, with its line, or else the ID of the protocol that its figure needs. */
export interface SlideCheck {
  readonly problem?: string;
  readonly protocol?: string;
}

/** Checks a slide and its figure. Parsing a course does not, so that a draft with a mistake is still saved. */
export const checkSlide = async (
  { line = 1, text }: Omit<SlideBlock, 'kind'>,
  isDraft = false,
): Promise<SlideCheck> => {
  const { blankCount, markdown, title } = splitSlide(text);
  const { slideCharacters, titleCharacters } = courseLimits;
  if (title.length > titleCharacters)
    return { problem: `Line ${line}: A slide’s title can have ${titleCharacters} characters.` };
  const report = (offset: number, message: string): SlideCheck => ({
    problem: `Line ${line + blankCount + offset}: ${title && `Slide ${quoted(title)}: `}${message}`,
  });
  if (markdown.length > slideCharacters)
    return report(
      0,
      `A slide can have ${formatInteger(slideCharacters)} characters. Split it into several.`,
    );
  const content = parseSlide(markdown);
  const mistake = findSlideMistake(content);
  if (mistake !== undefined) return report(mistake.line, mistake.message);
  const [figure] = content.figures;
  if (figure === undefined) return {};
  try {
    const picture = await loadSlidePicture(figure.value, isDraft);
    return 'protocol' in picture && picture.protocol ? { protocol: picture.protocol.id } : {};
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    const offset = error instanceof FigureLineError ? error.offset : 0;
    return report(figure.line + offset, error.message);
  }
};
