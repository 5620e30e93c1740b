import { useCourseContext } from '../../../session/course/context.ts';
import { mayTitleSpoil, promptOf } from '../../../session/lecture/item-title.ts';
import { openSlide, resumeSlide, slidesOf } from '../../../session/lecture/slides.ts';
import { pageLayout } from '../../../session/page/layout.ts';
import { useSession } from '../../../session/store.ts';
import { useIsAsking } from '../../../session/story/use-is-asking.ts';
import { type Slide, standalone } from '../../../standalone/page.ts';
import { directionOf } from '../../../text/direction.ts';
import { Button } from '../../../ui/Button.tsx';
import type { MenuGroups } from '../../../ui/Menu.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import styles from './LectureBar.module.css';

interface LectureBarProps {
  readonly index: number;
  /** Whether the page below has no way out of the presentation. */
  readonly hasExit: boolean;
}

/** Lists the slides in one group for each part. */
const menuOf = (slides: readonly Slide[], current: number): MenuGroups => {
  const items = slides.map(({ opensPart, paragraphs, title, topic }, index) => ({
    label: `${index + 1}. ${title || paragraphs?.[0]?.replace(/^(.{40}).+/u, '$1…')}`,
    detail: topic,
    isCurrent: index === current,
    isHeading: opensPart === true,
    onSelect: () => void openSlide(index),
  }));
  const starts = items.flatMap(({ isHeading }, index) => (isHeading || index === 0 ? index : []));
  return starts.map((start, part) => items.slice(start, starts[part + 1]));
};

/** Names the slide of a lecture that is on screen, and leads to the others. It must directly precede the page. */
export const LectureBar = ({ hasExit, index }: LectureBarProps) => {
  const context = useCourseContext();
  const slides = slidesOf(context);
  const { paragraphs, topic, ...slide } = slides[index] ?? { title: '', topic: '' };
  const isAsking = useIsAsking();
  // A table has no caption that could repeat its title.
  const isWithheld = useSession(
    (state) =>
      // Until its run has opened, nothing says whether the title is safe.
      state.isOpeningLink ||
      (state.run !== null &&
        (isAsking ||
          mayTitleSpoil(state.run) ||
          (state.sideView !== 'what-if' && promptOf(state) !== undefined))),
  );
  // A plain slide shows its own heading, and so does a detour.
  const title =
    (paragraphs || context.isDetour || isWithheld
      ? (standalone ?? context.course)?.title
      : slide.title) ?? '';
  return (
    <nav className={styles['bar']} aria-label="Lecture">
      <p data-spoken data-tip={topic ? `${topic}: ${title}` : title} data-tip-when-cut>
        <b dir={directionOf(title)}>{title}</b>
        <span>{context.isDetour || title.includes(topic) ? '' : ` · ${topic}`}</span>
      </p>
      {context.isDetour && (
        <Button look="strong" onClick={resumeSlide}>{`Back to slide ${index + 1}`}</Button>
      )}
      <MenuButton look="bare" tip="Go to another slide" groups={() => menuOf(slides, index)}>
        {`Slide ${index + 1} of ${slides.length}`}
      </MenuButton>
      {hasExit && (
        <Button aria-label="Exit presentation" onClick={() => pageLayout.present(false)}>
          Exit
        </Button>
      )}
    </nav>
  );
};
