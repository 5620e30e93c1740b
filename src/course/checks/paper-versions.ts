import { CourseError } from '../course.ts';
import { VERSION_2 } from './blueprints.ts';
import { drawPaper, type Paper } from './paper.ts';
import { drawReleasedPaper } from './released-paper.ts';

/** An unfinished paper stores only its version and seed, so each of these must keep drawing the same questions. */
const VERSIONS: Readonly<Record<number, typeof drawPaper>> = {
  1: ({ id }, seed, loadChapter) => drawReleasedPaper(id, seed, loadChapter),
  2: (check, seed, loadChapter) => drawPaper(check, seed, loadChapter, VERSION_2),
  3: drawPaper,
};

/** Draws a paper of any version. Throws a `CourseError` for one that this release does not know. */
export const drawPaperOfVersion = async (
  version: number,
  ...request: Parameters<typeof drawPaper>
): Promise<Paper> => {
  const draw = VERSIONS[version];
  if (draw !== undefined) return draw(...request);
  throw new CourseError(
    'You began this quiz in a newer version of Quorate. Your answers are kept. Reload the page to update.',
  );
};
