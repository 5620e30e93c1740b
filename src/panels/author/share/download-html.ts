import { type Course, CourseError } from '../../../course/course.ts';
import { parseCourse } from '../../../course/course-text.ts';
import { openingOfLecture, openingOfRun } from '../../../course/export/openings.ts';
import { formatSize } from '../../../course/export/size.ts';
import { exportHtml } from '../../../course/export/standalone-html.ts';
import { formatCourse } from '../../../course/format-course.ts';
import { readCustomSite } from '../../../custom/site.ts';
import { partnerOf } from '../../../session/branches/branches.ts';
import { linkTo } from '../../../session/routing/address.ts';
import type { RunLocation } from '../../../session/state.ts';
import type { Opening } from '../../../standalone/page.ts';
import { fileNameOf, saveFile } from '../../../ui/save-file.ts';

const read = async (path: string): Promise<Uint8Array> => {
  // Only an asset's name changes with its content.
  const cache = path.startsWith('assets/') ? 'default' : 'no-cache';
  const response = await fetch(path, { cache }).catch(() => null);
  // Some hosts answer with the page itself for a missing file.
  if (response?.ok && !response.headers.get('content-type')?.includes('html'))
    return new Uint8Array(await response.arrayBuffer());
  throw new CourseError(
    `The file needs ${path}, which could not be downloaded. Check your connection and try again.`,
  );
};

/** Downloads one HTML file made from this site's own files, and returns a sentence that says so. */
const download = async (opening: Opening): Promise<string> => {
  const html = await exportHtml({ read, custom: readCustomSite() }, opening);
  const name = `${fileNameOf(opening.title)}.html`;
  saveFile(name, new Blob([html], { type: 'text/html' }));
  return `Saved ${name}, which opens without a server or network. Its size is ${formatSize(html.length)}.`;
};

const openingOf = async (place: RunLocation): Promise<Opening> => {
  const partner = partnerOf(place.tree);
  if (partner === undefined) return openingOfRun(place);
  const link = await linkTo(place, 'branch');
  if (link.kind === 'problem') throw new CourseError(link.problem.sentence);
  const { protocols = [], title } = await (
    await import('../../../course/items/pair.ts')
  ).loadPairItem(link.hash, '');
  return { title, protocols, address: link.hash };
};

/** Downloads a run that opens at a place. */
export const downloadRun = async (place: RunLocation): Promise<string> =>
  `${await download(await openingOf(place))}${place.scenario.challenge ? ' It has the run but not its challenge.' : ''}`;

/** Downloads a lecture, as its link would open it. */
export const downloadLecture = async (course: Course): Promise<string> => {
  const { loadCourse } = await import('../../../course/load-course.ts');
  return download(openingOfLecture(await loadCourse(parseCourse(formatCourse(course)))));
};
