import { type ReactNode, useCallback } from 'react';
import { directionOf } from '../../../text/direction.ts';
import styles from './Slide.module.css';
import { SlideBody } from './SlideBody.tsx';
import { StageContext } from './stage-context.ts';

/** The factors by which the font may shrink to fit a slide, largest first. A slide that still does not fit scrolls. */
const TYPE_SCALES = [1, 0.93, 0.86, 0.8, 0.73, 0.67] as const;

const overflows = (element: Element): boolean =>
  element.scrollHeight > element.clientHeight || element.scrollWidth > element.clientWidth;

const fitType = (slide: HTMLElement): void => {
  for (const scale of TYPE_SCALES) {
    slide.style.setProperty('--type-scale', `${scale}`);
    if (![slide, ...slide.querySelectorAll('table')].some(overflows)) return;
  }
};

interface FullPageSlideBlockProps {
  readonly title: string;
  readonly markdown: string;
  readonly stage: ReactNode;
  /** Called when the slide has been laid out. */
  readonly onEnter: (slide: HTMLElement) => void;
}

/** A slide block that fills the page. */
export const FullPageSlideBlock = ({
  markdown,
  onEnter,
  stage,
  title,
}: FullPageSlideBlockProps) => {
  const observe = useCallback(
    (slide: HTMLElement) => {
      const refit = (): void => fitType(slide);
      refit();
      onEnter(slide);
      document.fonts?.addEventListener('loadingdone', refit);
      const observer = new ResizeObserver(refit);
      observer.observe(slide, { box: 'border-box' });
      return () => {
        observer.disconnect();
        document.fonts?.removeEventListener('loadingdone', refit);
      };
    },
    [onEnter],
  );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <main ref={observe} className={styles['presented']} tabIndex={0}>
      <h1 dir={directionOf(title)} data-spoken>
        {title}
      </h1>
      <StageContext value={stage}>
        <SlideBody markdown={markdown} isSpoken />
      </StageContext>
    </main>
  );
};
