import type { Slide } from './page.ts';

/** A heading with the text below it, the text between two items, or a slide block. */
export interface TextSlide {
  readonly title: string;
  readonly paragraphs: readonly string[];
  /** The content of a slide block, which has no `paragraphs` of its own. */
  readonly markdown?: string;
  /** Set for the first slide of a part, whose title is the part's. */
  readonly opensPart?: true;
  /** The number of items that come before it. */
  readonly itemCount: number;
}

/** Returns an item's index among all slides. */
export const slideIndexOfItem = (itemIndex: number, texts: readonly TextSlide[] = []): number =>
  itemIndex + texts.filter(({ itemCount }) => itemCount <= itemIndex).length;

/** Puts a lecture's plain slides between its items, and leaves out any item that is undefined. */
export const mergeSlides = (
  items: readonly (Slide | undefined)[],
  texts: readonly TextSlide[] = [],
): readonly Slide[] => {
  const slides = [...items];
  for (const [index, { itemCount, ...text }] of texts.entries())
    slides.splice(itemCount + index, 0, {
      ...text,
      address: `#/slide/${itemCount + index + 1}`,
      topic: '',
    });
  return slides.filter((slide) => slide !== undefined);
};
