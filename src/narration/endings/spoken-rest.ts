import { isRead } from '../../sim/clients/operation.ts';
import type { CaptionClaim, RequestFateClaim } from '../model/claim.ts';
import type { NarrationStop } from '../model/stop.ts';
import { sentencesOmittedFromHeadline } from './headline.ts';
import { requestFatesAtEnding } from './rows.ts';

/** What a screen reader reads out after a shortened caption. */
export interface ScreenReaderDetails {
  readonly sentences: readonly string[];
  /** The requests whose rows are read out after `sentences`. */
  readonly fates: readonly RequestFateClaim[];
}

const isAboutWrite = ({ request }: CaptionClaim): boolean =>
  request !== undefined && !isRead(request.operation.kind);

/**
 * Returns what a stop's shortened caption leaves out, giving each request's result only once. If the caption is a recap
 * after a heal, it already covers every write.
 */
export const screenReaderDetailsOf = (stop: NarrationStop): ScreenReaderDetails => {
  const { claims = [], recap } = stop.ending ?? {};
  const recapped = recap ? [stop.lastStep ?? [], claims.filter(isAboutWrite)].flat() : [];
  return {
    sentences: sentencesOmittedFromHeadline(stop).filter((sentence) =>
      recapped.every(({ text }) => !text.includes(sentence)),
    ),
    fates: requestFatesAtEnding(stop).filter(
      (fate) =>
        !(recap && isAboutWrite(fate)) &&
        claims.every(({ request }) => request?.id !== fate.request.id),
    ),
  };
};
