import { isRead } from '../../sim/clients/operation.ts';
import type { CaptionClaim, FateClaim } from '../model/claim.ts';
import type { NarrationStop } from '../model/stop.ts';
import { omittedFrom } from './headline.ts';
import { fatesAt } from './rows.ts';

/** What a screen reader reads out after a shortened caption. */
export interface SpokenRest {
  readonly sentences: readonly string[];
  /** The requests whose rows are read out after `sentences`. */
  readonly fates: readonly FateClaim[];
}

const isAboutWrite = ({ request }: CaptionClaim): boolean =>
  request !== undefined && !isRead(request.operation.kind);

/**
 * Returns what a stop's shortened caption leaves out, giving each request's result only once. If the caption is a recap
 * after a heal, it already covers every write.
 */
export const spokenRestOf = (stop: NarrationStop): SpokenRest => {
  const { claims = [], recap } = stop.ending ?? {};
  const recapped = recap ? [stop.lastStep ?? [], claims.filter(isAboutWrite)].flat() : [];
  return {
    sentences: omittedFrom(stop).filter((sentence) =>
      recapped.every(({ text }) => !text.includes(sentence)),
    ),
    fates: fatesAt(stop).filter(
      (fate) =>
        !(recap && isAboutWrite(fate)) &&
        claims.every(({ request }) => request?.id !== fate.request.id),
    ),
  };
};
