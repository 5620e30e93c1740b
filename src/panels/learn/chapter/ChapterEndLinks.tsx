import {
  CLOSING_CHAPTER,
  chapterAddress,
  chapterTexts,
  unitAddress,
} from '../../../course/chapters/library.ts';
import { chapterItem } from '../../../course/items/chapter.ts';
import { type CourseContext, useCourseContext } from '../../../session/course/context.ts';
import { finishChapter } from '../../../session/course/results.ts';
import frame from '../course/Frame.module.css';
import styles from './Chapter.module.css';

type Link = readonly [label: string, href: string];

/**
 * Returns the links at the end of a chapter, with the main link first. A student who is following a lecturer's course
 * or assignment is led back into it, rather than to the built-in course.
 */
const linksAfter = (address: string, { course, next, scope }: CourseContext): readonly Link[] => {
  const onward: Link | null = next && [`Continue: ${next.title}`, next.address];
  if (onward !== null && course?.units === undefined) return [onward];
  const index = chapterTexts.findIndex(({ id }) => chapterAddress(id) === address);
  const [text, following] = [chapterTexts[index], chapterTexts[index + 1]];
  const isOwnCourse = course !== null && (course.address !== '#/course' || scope !== '');
  const inBuiltIn: Link =
    text && text.id !== CLOSING_CHAPTER.id
      ? [`Practise unit ${text.number}`, unitAddress(text.number)]
      : ['Open the course', '#/course'];
  const practice: Link =
    onward ?? (isOwnCourse ? [`Continue: ${course.title}`, course.address] : inBuiltIn);
  if (text === undefined || following === undefined) return [practice];
  const href = chapterAddress(following.id);
  if (following.number !== text.number) return [practice, ['Next chapter', href]];
  return [['Next part', href], onward === null ? practice : inBuiltIn];
};

/** The links at the end of a chapter. Following one records the chapter as read. */
export const ChapterEndLinks = ({ address }: { readonly address: string }) => (
  // This ID keeps old links working, which point to a section called Practice.
  <p id="section-practice" className={styles['onward']}>
    {linksAfter(address, useCourseContext()).map(([label, href], index) => (
      <a
        key={href}
        className={index === 0 ? frame['primary'] : undefined}
        href={href}
        onClick={() => finishChapter(chapterItem(address).key)}
      >
        {label}
      </a>
    ))}
  </p>
);
