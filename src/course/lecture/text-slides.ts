import type { TextSlide } from '../../standalone/slides.ts';
import { type Course, itemBlocksOf, paragraphsOf } from '../course.ts';
import { splitSlide, withoutComments } from './slide-block.ts';

/** Lists a lecture's text slides, without comments. Its own title gets one if it has an introduction. */
export const textSlidesOf = ({ description, title, units }: Course): readonly TextSlide[] => {
  const slides: (TextSlide & { readonly paragraphs: string[] })[] =
    description === '' ? [] : [{ title, paragraphs: description.split('\n'), itemCount: 0 }];
  let itemCount = 0;
  for (const unit of units) {
    const part = unit.title === '' ? {} : ({ opensPart: true } as const);
    slides.push({ title: unit.title, paragraphs: [], itemCount, ...part });
    for (const block of unit.blocks) {
      if (block.kind === 'text') slides.at(-1)?.paragraphs.push(...paragraphsOf(block.text));
      if (block.kind === 'item') slides.push({ title: '', paragraphs: [], itemCount: ++itemCount });
      if (block.kind !== 'slide') continue;
      const { markdown, title: ownTitle } = splitSlide(withoutComments(block).text);
      const heading = ownTitle || unit.title || title;
      // The unit's heading needs no slide of its own if the next one repeats it.
      const isHeading = block === unit.blocks[0] && heading === unit.title;
      if (isHeading) slides.pop();
      slides.push(
        { title: heading, paragraphs: [], markdown, itemCount, ...(isHeading && part) },
        { title: '', paragraphs: [], itemCount },
      );
    }
  }
  return slides.filter((slide) => slide.title !== '' || slide.paragraphs.length > 0);
};

/** Returns the number of a lecture's slides, which includes its items. */
export const countSlides = (course: Course): number =>
  itemBlocksOf(course).length + textSlidesOf(course).length;
