import { type Course, CourseError } from '../../../../course/course.ts';
import { parseCourse } from '../../../../course/course-text.ts';
import { formatGift } from '../../../../course/export/gift.ts';
import {
  createScormPackage,
  isPackaged,
  parsePassMark,
} from '../../../../course/export/scorm-package.ts';
import { formatSize, UPLOAD_ADVICE } from '../../../../course/export/size.ts';
import { formatWorksheet } from '../../../../course/export/worksheet.ts';
import { formatCourse } from '../../../../course/format-course.ts';
import {
  describeHeldDesign,
  listDesigns,
  withoutDesigns,
} from '../../../../course/held-designs.ts';
import { describeUnprinted } from '../../../../course/lecture/omitted.ts';
import { type LoadedCourse, loadCourse } from '../../../../course/load-course.ts';
import { readCustomSite } from '../../../../sandbox/native/site.ts';
import { fileNameOf, saveFile } from '../../../../ui/save-file.ts';

const fetchFile = async (path: string): Promise<Response> => {
  const response = await fetch(path, { cache: 'no-cache' }).catch(() => null);
  // Some hosts answer with the page itself for a missing file.
  const isFallback =
    !path.endsWith('.html') && response?.headers.get('content-type')?.includes('html');
  if (response?.ok && !isFallback) return response;
  throw new CourseError(
    `The package needs ${path}, which could not be downloaded. Check your connection and reload, or run "quorate course export".`,
  );
};

/** Downloads this site's own files, which the build lists in files.json. */
const fetchSite = async (course: LoadedCourse): Promise<ReadonlyMap<string, Uint8Array>> => {
  const built: readonly string[] = await (await fetchFile('files.json')).json();
  const custom = readCustomSite()?.url.match(/assets\/[^/]+$/) ?? [];
  const read = async (path: string) =>
    [path, new Uint8Array(await (await fetchFile(path)).arrayBuffer())] as const;
  return new Map(
    await Promise.all([...built, ...custom].filter((path) => isPackaged(path, course)).map(read)),
  );
};

interface ExportFormat {
  readonly label: string;
  readonly suffix: string;
  readonly type: string;
  /**
   * True if the export includes a copy of the site's files. The format is not offered in a SCORM package or offline,
   * where only some of those files are available.
   */
  readonly copiesSite?: true;
  readonly hasOnlyQuestions?: true;
  readonly create: (course: LoadedCourse, passMark: string) => BlobPart | Promise<BlobPart>;
}

/** The formats that the editor exports. */
export const exportFormats: readonly ExportFormat[] = [
  {
    label: 'SCORM 1.2 package',
    suffix: '-scorm.zip',
    type: 'application/zip',
    copiesSite: true,
    create: async (course, passMark) => {
      const percent = parsePassMark(passMark);
      return new Uint8Array(createScormPackage(course, await fetchSite(course), percent));
    },
  },
  {
    label: 'GIFT question bank',
    suffix: '-gift.txt',
    type: 'text/plain',
    hasOnlyQuestions: true,
    create: formatGift,
  },
  {
    label: 'Worksheet',
    suffix: '-worksheet.html',
    type: 'text/html',
    hasOnlyQuestions: true,
    create: (course) => formatWorksheet(course),
  },
  {
    label: 'Worksheet with answer key',
    suffix: '-worksheet-and-key.html',
    type: 'text/html',
    hasOnlyQuestions: true,
    create: (course) => formatWorksheet(course, true),
  },
  { label: 'Course text file', suffix: '.txt', type: 'text/plain', create: formatCourse },
];

/**
 * Downloads a draft course in one format, and returns a confirmation message. The draft is first formatted and parsed
 * again, as it would be in a student's link.
 */
export const downloadExport = async (
  draft: Course,
  { copiesSite, create, hasOnlyQuestions, suffix, type }: ExportFormat,
  passMark: string,
  keptDesigns: readonly string[],
): Promise<string> => {
  const course = await loadCourse(parseCourse(formatCourse(draft)));
  const name = fileNameOf(course.title) + suffix;
  const shared = copiesSite ? await loadCourse(withoutDesigns(course, keptDesigns)) : course;
  const file = new Blob([await create(shared, passMark)], { type });
  saveFile(name, file);
  return copiesSite
    ? [
        `Saved ${name} (${formatSize(file.size)}).`,
        ...listDesigns(course).map((design) => describeHeldDesign(design, keptDesigns)),
        UPLOAD_ADVICE,
      ].join(' ')
    : [`Saved ${name}.`, hasOnlyQuestions && describeUnprinted(course)].filter(Boolean).join(' ');
};
