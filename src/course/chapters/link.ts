import { FIRST_ENGINE_REVISION } from '../../scenario/engine-revision.ts';
import { packText, unpackText } from '../../scenario/links/payload.ts';
import { CourseError, courseLimits } from '../course.ts';
import { type Chapter, type Part, parseChapter } from './chapter.ts';

/** The text is the same in both versions, but the stories of version 1 run under revision 1 of the engine. */
const VERSION = 2;

/** Returns the address that contains a lecturer's own chapter. */
export const ownChapterAddress = (text: string): string => `#/chapter/${VERSION}/${packText(text)}`;

const unpackChapter = (version: string, payload: string): string => {
  if (Number(version) > VERSION)
    throw new CourseError(
      'This link was made by a newer version of Quorate. Reload the page to update.',
    );
  // A character takes at most three bytes, which are four characters of base64.
  const unpacked = payload.length > 4 * courseLimits.characters ? null : unpackText(payload);
  if (unpacked?.kind === 'text') return unpacked.text;
  throw new CourseError(
    'This link is damaged or incomplete. Copy the whole link, or ask for the chapter as a file.',
  );
};

/** A control can add a pause or a fault to any figure. */
const underFormerEngine = (part: Part): Part =>
  part.kind === 'figure' && (part.source.kind === 'story' || part.whatIf.controls.length > 0)
    ? { ...part, engineRevision: FIRST_ENGINE_REVISION }
    : part;

/** Returns the chapter in such an address. Throws a `CourseError`. */
export const readOwnChapter = (version: string, payload: string): Chapter => {
  const chapter = parseChapter(unpackChapter(version, payload), 'link');
  return Number(version) === VERSION
    ? chapter
    : { ...chapter, parts: chapter.parts.map(underFormerEngine) };
};
