import { useCallback } from 'react';
import { chapterAddress } from '../../../course/chapters/library.ts';
import type { Lesson } from '../../../course/lessons/library.ts';
import { lessonAt } from '../../../course/lessons/load-lesson.ts';
import { useCourseContext } from '../../../session/course/context.ts';
import { slugOf } from '../../../text/slug.ts';
import { Button } from '../../../ui/Button.tsx';
import { useAsync } from '../../common/use-async.ts';
import { BrokenLinkNotice } from '../course/BrokenLinkNotice.tsx';
import { CoursePageFrame } from '../course/CoursePageFrame.tsx';
import frame from '../course/Frame.module.css';
import { StepLink } from '../course/ItemLink.tsx';
import { type StudentCourseState, useCourse } from '../course/use-course.ts';
import styles from './Chapter.module.css';
import { ChapterText, goToSection } from './ChapterPage.tsx';
import type { ChapterViews } from './LiveFigure.tsx';
import { loadChapter } from './load-chapter.ts';

const LessonItems = ({
  lesson,
  view,
}: {
  readonly lesson: Lesson;
  readonly view: StudentCourseState;
}) => {
  const next = useCourseContext((context) => context.next);
  const title = `More on “${lesson.title}”`;
  return (
    <section className={`${frame['card']} ${styles['widget']}`} aria-label={title}>
      <h3>{title}</h3>
      {lesson.sections.length > 1 && (
        <p className={frame['row']}>
          Also read:
          {lesson.sections.slice(1).map((section) => (
            <Button key={section} onClick={() => goToSection(slugOf(section))}>
              {section}
            </Button>
          ))}
        </p>
      )}
      {view.units
        .flatMap(({ items }) => items)
        .map((step) => (
          <StepLink key={step.item.key} step={step} view={view} />
        ))}
      {next !== null && (
        <a className={frame['primary']} href={next.address}>
          Continue: {next.title}
        </a>
      )}
    </section>
  );
};

const loadText = async (hash: string) => {
  const lesson = lessonAt(hash);
  const address = chapterAddress(lesson.chapter);
  return { lesson, address, chapter: await loadChapter(address) };
};

/**
 * A lesson's page: a chapter opened at the lesson's section, with the lesson's items listed after that section. An
 * embedded lesson is scored by those items.
 */
export const LessonPage = ({
  hash,
  views,
}: {
  readonly hash: string;
  readonly views: ChapterViews;
}) => {
  const { view, error: courseError } = useCourse(hash);
  const { value: text, error = courseError } = useAsync(useCallback(() => loadText(hash), [hash]));
  return (
    <CoursePageFrame title={text?.chapter.title ?? 'Chapter'} help="course/chapters">
      {error !== undefined && <BrokenLinkNotice error={error} />}
      {!(text && view) && error === undefined && <div data-loading />}
      {text && view && (
        <ChapterText
          address={text.address}
          chapter={text.chapter}
          views={views}
          lesson={{
            address: view.address,
            anchor: slugOf(text.lesson.sections[0]),
            items: <LessonItems lesson={text.lesson} view={view} />,
          }}
        />
      )}
    </CoursePageFrame>
  );
};
