import { unknownName } from '../../story/names.ts';
import {
  chapterAddress,
  chapterTexts,
  isChapterReference,
  partsOfChapter,
  textAddressOf,
  textIds,
} from '../chapters/library.ts';
import type { CourseUnit } from '../course.ts';
import { CourseError } from '../course.ts';
import type { Item } from './item.ts';
import { unmarkedItem } from './unmarked.ts';

/** Returns the item that records whether a student has opened the text at an address. It never counts towards a score. */
export const chapterItem = (address: string, topic = ''): Item => {
  const part = chapterTexts.find(({ id }) => chapterAddress(id) === address)?.label.match(/, .*/);
  return unmarkedItem('chapter', address, `Read the chapter${part ?? ''}`, topic);
};

/** Returns one item for each part of a unit's chapter. */
export const chapterItemsOf = ({ chapter, title }: CourseUnit): readonly Item[] =>
  chapter === undefined
    ? []
    : partsOfChapter(chapter).map((part) => chapterItem(chapterAddress(part), title));

/** Loads a link to a chapter or one of its sections. */
export const loadChapterItem = (link: string, title: string): Item => {
  const address = textAddressOf(link);
  const name = address.slice('#/chapter/'.length);
  if (!isChapterReference(name) && !isChapterReference(address))
    throw new CourseError(unknownName('chapter', name, textIds));
  const item = chapterItem(address);
  return { ...item, address: link, title: title || item.title };
};
