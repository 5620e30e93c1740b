import { type Chapter, parseChapter } from '../../../course/chapters/chapter.ts';
import { textIds } from '../../../course/chapters/library.ts';
import { readOwnChapter } from '../../../course/chapters/link.ts';
import { CourseError } from '../../../course/course.ts';
import { unknownName } from '../../../story/names.ts';

const texts = import.meta.glob<string>('../../../course/chapters/texts/*.md', {
  query: '?raw',
  import: 'default',
});

/** Loads the chapter at `#/chapter/ID`, or the one in a lecturer's link. Throws a `CourseError`. */
export const loadChapter = async (address: string): Promise<Chapter> => {
  const [, , id = '', payload = ''] = address.split('/');
  if (/^\d+$/.test(id)) return readOwnChapter(id, payload);
  const load = texts[`../../../course/chapters/texts/${id}.md`];
  if (load === undefined) throw new CourseError(unknownName('chapter', id, textIds));
  return parseChapter(await load());
};
