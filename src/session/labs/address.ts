import { withScheme } from '../../labs/grading/skills.ts';
import { LabError } from '../../labs/lab.ts';
import { type LabLink, labAddress, readLabAddress } from '../../labs/link.ts';
import { loadLab } from '../../labs/load.ts';
import { linkFailure } from '../../scenario/links/link-problem.ts';
import { shareUrl } from '../routing/public-site.ts';
import type { LinkOrError, PageRoute } from '../routing/route.ts';

/** Returns a link to share, or the reason why its content does not fit. */
export const linkToLab = (link: LabLink): LinkOrError => {
  try {
    const hash = labAddress(link);
    return { kind: 'link', hash, url: shareUrl(hash) };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return linkFailure('too-large', error.message);
  }
};

/** Returns the page for a hash under `#/labs`, or an error page. No code in the link runs. */
export const labRouteOf = async (hash: string): Promise<PageRoute> => {
  try {
    const link = readLabAddress(hash);
    if (link === null) return { kind: 'course', hash };
    return {
      kind: 'lab',
      opened: { link, lab: withScheme(await loadLab(link.lab), link) },
      hash,
    };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return { kind: 'problem', problem: { code: 'invalid', sentence: error.message } };
  }
};
