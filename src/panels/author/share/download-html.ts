import { type Course, CourseError } from '../../../course/course.ts';
import { parseCourse } from '../../../course/course-text.ts';
import { formatSize } from '../../../course/export/size.ts';
import { exportHtml } from '../../../course/export/standalone-html.ts';
import { startOfLecture, startOfRun } from '../../../course/export/starts.ts';
import { formatCourse } from '../../../course/format-course.ts';
import { readCustomSite } from '../../../sandbox/native/site.ts';
import { hasBranchData, secondClusterOf } from '../../../session/branches/branches.ts';
import { indistinguishableRunBranchOf } from '../../../session/branches/indistinguishable-run-branch.ts';
import { linkToLocation } from '../../../session/routing/address.ts';
import type { SharedView } from '../../../session/routing/shared-view.ts';
import { pageSession } from '../../../session/store.ts';
import { omitFields } from '../../../sim/scenario/fields.ts';
import type { StandaloneStart } from '../../../standalone/page.ts';
import { fileNameOf, saveFile } from '../../../ui/save-file.ts';

const read = async (path: string): Promise<Uint8Array> => {
  // A file under `assets/` can come from the cache, because its name changes with its content. Other files must be
  // revalidated.
  const cache = path.startsWith('assets/') ? 'default' : 'no-cache';
  const response = await fetch(path, { cache }).catch(() => null);
  // Some hosts answer with the page itself for a missing file.
  if (response?.ok && !response.headers.get('content-type')?.includes('html'))
    return new Uint8Array(await response.arrayBuffer());
  throw new CourseError(
    `The file needs ${path}, which could not be downloaded. Check your connection and try again.`,
  );
};

/** Downloads a self-contained HTML file that is built from this site's own files. Returns a confirmation message. */
export const downloadStandaloneHtml = async (opening: StandaloneStart): Promise<string> => {
  const html = await exportHtml({ read, custom: readCustomSite() }, opening);
  const name = `${fileNameOf(opening.title)}.html`;
  saveFile(name, new Blob([html], { type: 'text/html' }));
  return `Saved ${name}, which opens without a server or network. Its size is ${formatSize(html.length)}.`;
};

/**
 * Describes what the exported file opens. That is normally the view's link. A plain run (without a second cluster,
 * branches, a setup change, a note or an open panel) is stored directly instead, because it may be too large for a
 * link.
 */
const openingOf = async (shared: SharedView): Promise<StandaloneStart> => {
  const { tree, view } = shared;
  const plain = startOfRun(shared);
  const secondCluster = secondClusterOf(tree);
  const hasChange = pageSession.store.getState().setupChange?.after === shared.scenario;
  if (!(secondCluster || hasBranchData(tree) || hasChange || view.note || view.inspected))
    return plain;
  const link = await linkToLocation({
    ...shared,
    scenario: omitFields(shared.scenario, 'challenge'),
  });
  if (link.kind === 'problem') throw new CourseError(link.problem.sentence);
  const pairHash = secondCluster ? link.hash : indistinguishableRunBranchOf(tree)?.twin?.pairHash;
  const { protocols = [], title } = pairHash
    ? await (await import('../../../course/items/pair.ts')).loadPairItem(pairHash, '')
    : plain;
  return { title, protocols, address: link.hash };
};

/** Downloads an HTML file that opens the run at the shared view. Returns a confirmation message. */
export const downloadRun = async (place: SharedView): Promise<string> =>
  `${await downloadStandaloneHtml(await openingOf(place))}${place.scenario.challenge ? ' It has the run but not its challenge.' : ''}`;

/** Downloads a lecture, as its link would open it. */
export const downloadLecture = async (course: Course): Promise<string> => {
  const { loadCourse } = await import('../../../course/load-course.ts');
  return downloadStandaloneHtml(
    startOfLecture(await loadCourse(parseCourse(formatCourse(course)))),
  );
};
