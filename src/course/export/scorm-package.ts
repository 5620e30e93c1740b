import { strFromU8, strToU8, zipSync } from 'fflate';
import { isPlainFile } from '../../scenario/links/plain-paths.ts';
import { courseAddress } from '../address.ts';
import { COURSE_HOME, loadBuiltInCourse } from '../built-in-address.ts';
import { CourseError } from '../course.ts';
import type { LoadedCourse } from '../load-course.ts';
import { checksumOf } from '../student-copy.ts';
import { escapeHtml } from './escape-html.ts';
import { textElement } from './html.ts';

/** The interpreter is larger than the rest of the site, and only labs need it. */
const PYTHON = /^assets\/(?:pyodide\.asm|python_stdlib)-/;

/** The manual reads without its pictures. The library needs its own, which are named after their themes. */
const HELP_PICTURE = /^(?!.*-(?:light|dark)-).+\.webp$/;

const hasLab = ({ items }: LoadedCourse): boolean => items.some(({ kind }) => kind === 'lab');

/** Whether a file of the built site belongs in a course's package. A platform's origin must get no service worker. */
export const isPackaged = (path: string, course: LoadedCourse): boolean =>
  (!PYTHON.test(path) || hasLab(course)) &&
  !isPlainFile(path) &&
  !HELP_PICTURE.test(path) &&
  !/^(?:sw\.js|files\.json|robots\.txt|[^/]+\.png)$/.test(path);

/** It has no pass mark: Moodle would apply one at every exit, and then reopen the attempt only for review. */
const formatManifest = ({ title, checksum }: LoadedCourse, paths: readonly string[]): string =>
  `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="quorate-${checksum}" version="1" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      ${textElement('title', title)}
      <item identifier="activity" identifierref="site">
        ${textElement('title', title)}
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="site" type="webcontent" adlcp:scormtype="sco" href="index.html">
${paths.map((path) => `      <file href="${escapeHtml(path)}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;

/** The built-in course keeps its own address, and with it its units' paths. */
const addressInPackage = (course: LoadedCourse): string =>
  course.checksum === checksumOf(loadBuiltInCourse()) ? COURSE_HOME : courseAddress(course);

/** Reads a pass mark in per cent, such as `60` or `60 %`. Empty text means none. */
export const parsePassMark = (text: string): number | null => {
  if (text.trim() === '') return null;
  const mark = Number(/^\s*(\d+)\s*%?\s*$/.exec(text)?.[1]);
  if (mark >= 1 && mark <= 100) return mark;
  throw new CourseError('The pass mark must be a whole percentage from 1 to 100.');
};

/** Zips the built site as a SCORM 1.2 package that opens on a course. */
export const createScormPackage = (
  course: LoadedCourse,
  site: ReadonlyMap<string, string | Uint8Array>,
  passMark: number | null = null,
): Uint8Array => {
  if (course.items.length === 0)
    throw new CourseError('The course has no items. Add an item before exporting it.');
  const files = Object.fromEntries(
    [...site]
      .filter(([path]) => isPackaged(path, course))
      .map(([path, content]) => [path, typeof content === 'string' ? strToU8(content) : content]),
  );
  const page = files['index.html'];
  if (page === undefined) throw new CourseError('The built site has no index.html.');
  const mark = passMark === null ? '' : ` data-pass-mark="${passMark}"`;
  const html = strFromU8(page)
    .replace(
      /<html(?: data-(?:scorm|pass-mark|python)="[^"]*")*/,
      `<html data-scorm="${addressInPackage(course)}"${mark}${hasLab(course) ? '' : ' data-python="absent"'}`,
    )
    // A page from "quorate serve" polls its server for changes.
    .replace(/,"statusUrl":"[^"]*"/, '')
    .replace(/<link rel="manifest"[^>]*>/, '');
  return zipSync({
    'imsmanifest.xml': strToU8(formatManifest(course, Object.keys(files))),
    ...files,
    'index.html': strToU8(html),
  });
};
