import { useEffect } from 'react';
import type { Chapter } from '../../../course/chapters/chapter.ts';
import { chapterItem } from '../../../course/items/chapter.ts';
import { finishChapter } from '../../../session/course/results.ts';
import { recordCourseItemVisit } from '../../../session/course/visits.ts';
import { useInView } from '../../common/use-in-view.ts';
import { findShownSection } from './shared-section.ts';

/** Records the section that is being read whenever it changes. Returns a function that stops. */
const followReading = (key: string, chapter: Chapter): (() => void) => {
  let recorded: string | undefined | null = null;
  const record = (): void => {
    const section = findShownSection(chapter)?.title;
    if (section !== recorded) recordCourseItemVisit({ key, section });
    recorded = section;
  };
  record();
  document.addEventListener('scroll', record, true);
  return () => document.removeEventListener('scroll', record, true);
};

interface ChapterReadMarkerProps {
  readonly address: string;
  readonly chapter: Chapter;
}

/**
 * An invisible marker at the end of a chapter. It records the section being read until the marker comes near the view,
 * and then records the chapter as read.
 */
export const ChapterReadMarker = ({ address, chapter }: ChapterReadMarkerProps) => {
  const [, wasReached, ref] = useInView();
  useEffect(() => {
    const { key } = chapterItem(address);
    return wasReached ? finishChapter(key) : followReading(key, chapter);
  }, [address, chapter, wasReached]);
  return <div ref={ref} />;
};
