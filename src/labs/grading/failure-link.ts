import { encodeLink } from '../../scenario/links/encode-link.ts';
import { LabError } from '../lab.ts';
import { labAddress } from '../link.ts';
import type { Submission } from '../submission.ts';
import type { LabRunFailure } from './result.ts';

/** Returns the hash that opens a failing run with its code, or null if that is too long for a link. */
export const failureLink = (submission: Submission, failure: LabRunFailure): string | null => {
  const { atMicros, scenario } = failure;
  const run = encodeLink({ scenario, atMicros, eventCount: null }, []);
  try {
    return run.kind === 'link'
      ? labAddress({ ...submission, run: run.hash, complaint: failure })
      : null;
  } catch (error) {
    if (error instanceof LabError) return null;
    throw error;
  }
};
