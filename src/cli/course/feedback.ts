import { basename } from 'node:path';
import type { MarkedStudent } from '../../course/homework/marked-student.ts';
import { UsageError } from '../command.ts';
import { isFile, readInput } from '../read-input.ts';
import { DEFAULT_PORT } from '../site/address.ts';
import { digestOf } from './results.ts';

const LOCAL_SITE = `http://127.0.0.1:${DEFAULT_PORT}/`;

/** Reads `--site`. */
export const parseSite = (text = LOCAL_SITE): string => {
  if (/^https?:\/\//i.test(text) && URL.canParse(text))
    return new URL(text).href.replace(/#.*/, '');
  throw new UsageError(
    `--site must be an address such as https://example.org/quorate/, not "${text}".`,
  );
};

/** A link to a page of some site, alone on its line or as an item of a course. */
const HOSTED_LINK = /^[\s<*-]*(https?:\/\/[^\s#?]+?)(?:\?[^\s#]*#|#|%23)(?:\/|%2f)/im;

/** Returns the site in an assignment's link, or in the first link that its file lists. */
export const siteOfAssignment = (input: string): string | undefined =>
  HOSTED_LINK.exec(isFile(input) ? readInput(input) : input)?.[1];

/** Returns the name of a student's page. Its hash tells namesakes and resubmissions apart. */
export const feedbackFileName = (
  { file, name, savedAt, studentId, submitter }: MarkedStudent,
  key: string,
): string => {
  const words = `${name} ${studentId}`.match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['student'];
  const hash = digestOf([
    name,
    studentId,
    savedAt,
    basename(file),
    key,
    ...(submitter ? [submitter.id] : []),
  ]).slice(0, 8);
  return `${[...words.join('-')].slice(0, 50).join('')}-${hash}.html`;
};
