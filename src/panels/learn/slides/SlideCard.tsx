import { splitSlide } from '../../../course/lecture/slide-block.ts';
import { directionOf } from '../../../text/direction.ts';
import styles from './Slide.module.css';
import { SlideBody } from './SlideBody.tsx';

/** A slide block among the items on a course's page. */
export const SlideCard = ({ text }: { readonly text: string }) => {
  const { markdown, title } = splitSlide(text);
  return (
    <section className={styles['card']}>
      {title !== '' && <h3 dir={directionOf(title)}>{title}</h3>}
      <SlideBody markdown={markdown} />
    </section>
  );
};
