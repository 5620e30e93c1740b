import { decodeEngineRevision } from '../../scenario/engine-revision.ts';
import { keepFormerSize } from '../../scenario/files/former-size.ts';
import { packText } from '../../scenario/links/pack-text.ts';
import { unpackText } from '../../scenario/links/payload.ts';
import { CourseError, courseLimits } from '../course.ts';
import { type Chapter, type ChapterPart, parseChapter } from './chapter.ts';

/** The text is the same in all versions. Version 1 predates the engine's revisions, and version 2 the sizes of real systems. */
const VERSION = 3;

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
const underFormerEngine = (part: ChapterPart): ChapterPart =>
  part.kind === 'figure' && (part.source.kind === 'story' || part.whatIf.controls.length > 0)
    ? { ...part, engineRevision: decodeEngineRevision() }
    : part;

const withFormerSize = (part: ChapterPart): ChapterPart =>
  part.kind === 'figure' && part.source.kind === 'story'
    ? { ...part, source: { ...part.source, text: keepFormerSize(part.source.text) } }
    : part;

/** The first upgrader reads version 1. */
const UPGRADERS = [underFormerEngine, withFormerSize];

/** Returns the chapter in such an address. Throws a `CourseError`. */
export const readOwnChapter = (version: string, payload: string): Chapter => {
  const chapter = parseChapter(unpackChapter(version, payload), 'link');
  const upgraders = UPGRADERS.slice(Math.max(0, Number(version) - 1));
  return { ...chapter, parts: upgraders.reduce((parts, each) => parts.map(each), chapter.parts) };
};
