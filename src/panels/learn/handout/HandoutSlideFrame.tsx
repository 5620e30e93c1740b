import type { ReactNode } from 'react';
import { directionOf } from '../../../text/direction.ts';
import { ErrorBoundary } from '../../common/ErrorBoundary.tsx';
import { ProblemMessage } from '../course/CoursePageFrame.tsx';
import styles from './Handout.module.css';

interface HandoutSlideFrameProps {
  readonly number: number;
  readonly title: string;
  readonly opensPart?: true | undefined;
  /**
   * Renders the slide's content. It receives the heading, so that it can keep the heading on the same page as the first
   * picture.
   */
  readonly children: (heading: ReactNode) => ReactNode;
}

/** One slide of a handout, under its number and title. */
export const HandoutSlideFrame = ({
  children,
  number,
  opensPart,
  title,
}: HandoutSlideFrameProps) => {
  const heading = (
    <h2 className={styles['title']} dir={directionOf(title)}>
      <span className={styles['number']}>{number}</span> {title}
    </h2>
  );
  return (
    <section className={styles['slide']} aria-label={`Slide ${number}`} data-part={opensPart}>
      <ErrorBoundary
        instead={(message) => (
          <>
            {heading}
            <ProblemMessage text={`This slide cannot be drawn. ${message}`} />
          </>
        )}
      >
        {children(heading)}
      </ErrorBoundary>
    </section>
  );
};
