import { useCallback } from 'react';
import { courseAddress, readCourseAddress } from '../../../course/address.ts';
import { type Course, CourseError, isLecture, itemBlocksOf } from '../../../course/course.ts';
import { textSlidesOf } from '../../../course/lecture/text-slides.ts';
import { formatCount } from '../../../kit/presentation/words.ts';
import type { Slide } from '../../../standalone/page.ts';
import { mergeSlides } from '../../../standalone/slides.ts';
import { directionOf } from '../../../text/direction.ts';
import { Button } from '../../../ui/Button.tsx';
import { LoadListener } from '../../../ui/lazy-component.tsx';
import { trackPending } from '../../../ui/pending.ts';
import { useAsync } from '../../common/use-async.ts';
import { haveAnimationsEnded, usePrinting } from '../../common/use-printing.ts';
import { BrokenLinkNotice } from '../course/BrokenLinkNotice.tsx';
import { CoursePageFrame } from '../course/CoursePageFrame.tsx';
import frame from '../course/Frame.module.css';
import { PresentButton } from '../course/PresentButton.tsx';
import { SlideBody } from '../slides/SlideBody.tsx';
import styles from './Handout.module.css';
import { HandoutItemSlide } from './HandoutItemSlide.tsx';
import { HandoutSlideFrame } from './HandoutSlideFrame.tsx';
import type { HandoutViews } from './Stills.tsx';

const readLecture = (hash: string): Course => {
  const course = readCourseAddress(hash);
  if (isLecture(course)) return course;
  throw new CourseError(
    'Only a lecture has a handout. Open a course or an assignment by its own link, and print it there.',
  );
};

/**
 * Lists a lecture's slides without loading their items. Each slide loads its own item later, so that one failure leaves
 * the others readable.
 */
const listSlides = (course: Course): readonly Slide[] =>
  mergeSlides(
    itemBlocksOf(course).map(({ link, title }) => ({ address: link, title, topic: '' })),
    textSlidesOf(course),
  );

const hasSettled = (): boolean =>
  document.documentElement.dataset['pending'] === '0' && haveAnimationsEnded(document.body);

interface HandoutProps {
  readonly course: Course;
  readonly views: HandoutViews;
}

const Handout = ({ course, views }: HandoutProps) => {
  const [printing, startPrinting] = usePrinting(hasSettled);
  const slides = listSlides(course);
  // Skips the title slide, which a lecture has if it has a description, because the handout's heading shows the same
  // text.
  const firstIndex = course.description === '' ? 0 : 1;
  return (
    <article className={styles['handout']}>
      <header>
        <h1 dir={directionOf(course.title)}>{course.title}</h1>
        {firstIndex > 0 && <p dir={directionOf(course.description)}>{course.description}</p>}
        <p className={frame['note']}>
          {formatCount(slides.length, 'slide')}. Each run is shown at its questions and at its end,
          with the answers.
        </p>
        <div className={`${frame['row']} ${styles['tools']}`}>
          <Button
            large
            variant="accent"
            aria-disabled={printing === 'drawing'}
            aria-busy={printing === 'drawing'}
            onClick={startPrinting}
          >
            {printing === 'drawing' ? 'Drawing the pictures…' : 'Print or save as PDF'}
          </Button>
          {slides.length > 0 && <PresentButton address={courseAddress(course)} variant="plain" />}
        </div>
      </header>
      <LoadListener value={trackPending}>
        {[...slides.entries()].slice(firstIndex).map(([index, slide]) => {
          const { address, markdown, opensPart, paragraphs, title } = slide;
          return paragraphs ? (
            <HandoutSlideFrame key={index} number={index + 1} title={title} opensPart={opensPart}>
              {(heading) => (
                <>
                  {heading}
                  {[...paragraphs.entries()].map(([position, text]) => (
                    <p key={position} dir={directionOf(text)}>
                      {text}
                    </p>
                  ))}
                  {markdown !== undefined && <SlideBody markdown={markdown} />}
                </>
              )}
            </HandoutSlideFrame>
          ) : (
            <HandoutItemSlide key={index} number={index + 1} link={address} {...{ views, title }} />
          );
        })}
      </LoadListener>
    </article>
  );
};

/** A lecture on one page, to read or to print. */
export const HandoutPage = ({
  hash,
  views,
}: Pick<HandoutProps, 'views'> & { readonly hash: string }) => {
  const { value: course, error } = useAsync(useCallback(async () => readLecture(hash), [hash]));
  return (
    <CoursePageFrame title={course?.title ?? 'Handout'} help="teaching/handouts-and-slides">
      {error !== undefined && <BrokenLinkNotice error={error} />}
      {course && <Handout course={course} views={views} />}
    </CoursePageFrame>
  );
};
