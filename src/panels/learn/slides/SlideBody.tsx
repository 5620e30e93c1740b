import { parseSlide } from '../../../course/lecture/slide-content.ts';
import { lexCaption, lexProse } from '../../../course/lecture/slide-markdown.ts';
import { directionOf } from '../../../text/direction.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { MarkdownBlocks, renderMarkdownTokens } from '../../common/Markdown.tsx';
import styles from './Slide.module.css';

const SlideFigure = lazyComponent(async () => (await import('./SlideFigure.tsx')).SlideFigure);

interface SlideBodyProps {
  readonly markdown: string;
  /** Whether a screen reader reads the text when it appears. */
  readonly isSpoken?: true;
}

/** A slide's text beside its figure. */
export const SlideBody = ({ isSpoken, markdown }: SlideBodyProps) => {
  const { captions, figures, prose } = parseSlide(markdown);
  return (
    <div className={styles['body']}>
      {prose.trim() !== '' && (
        <div className={styles['prose']} dir={directionOf(prose)} data-spoken={isSpoken}>
          <MarkdownBlocks text={prose} lex={lexProse} />
        </div>
      )}
      {figures[0] && (
        <figure>
          <div className={styles['picture']}>
            <SlideFigure source={figures[0].value} />
          </div>
          {captions[0] && (
            <figcaption dir={directionOf(captions[0].value)} data-spoken={isSpoken}>
              {renderMarkdownTokens(lexCaption(captions[0].value))}
            </figcaption>
          )}
        </figure>
      )}
    </div>
  );
};
