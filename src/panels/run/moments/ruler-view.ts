import {
  type JudgedSnapPoint,
  type MomentBandCell,
  type MovableAction,
  momentBandCellAt,
  momentBandOf,
  shortenMomentBand,
} from '../../../narration/moments.ts';
import { formatSummaryInSentence } from '../../../narration/results.ts';
import { capitalised } from '../../../scenario/wording.ts';
import type { ActionBeingMoved } from '../../../session/moments/state.ts';

/**
 * What the ruler (the control for moving an action in time) displays with its handle at one snap point: the band's
 * cells and the accompanying text.
 */
export interface MoveActionRulerViewModel {
  readonly band: readonly MomentBandCell[];
  readonly ownIndex: number;
  readonly when: string;
  /**
   * The line below the action's name, which is a warning or a description of the band. On a narrow screen it gives the
   * selected cell's full result, which the band has no room for.
   */
  readonly note: string;
  readonly isWarning: boolean;
  readonly spoken: string;
}

const warnOf = ({ kind }: MovableAction, { busyClient, omitted }: JudgedSnapPoint): string => {
  if (omitted.length > 0) return `Leaves out: ${omitted.join('; ')}`;
  return kind === 'request' && busyClient ? `Waits for ${busyClient}’s earlier request` : '';
};

/**
 * Returns what the ruler shows for the action being moved, or null while the results for its moments are still being
 * computed.
 */
export const moveActionRulerViewModelOf = (
  { action, index, ruler }: ActionBeingMoved,
  isWide: boolean,
): MoveActionRulerViewModel | null => {
  if (ruler === null) return null;
  const band = momentBandOf(ruler);
  const cell = momentBandCellAt(band, index);
  const snapPoint = ruler.snapPoints[index];
  if (cell === undefined || snapPoint === undefined) return null;
  const result = capitalised(formatSummaryInSentence(cell));
  const warning = warnOf(action, snapPoint);
  const subject = `Result of “${action.request.name}”`;
  const about = action.kind === 'request' ? `${subject} and this` : subject;
  return {
    band: isWide ? band : shortenMomentBand(band),
    ownIndex: ruler.ownIndex,
    when: snapPoint.when,
    note: warning || (isWide ? about : result),
    isWarning: warning !== '',
    spoken: [`${capitalised(snapPoint.when)}: ${result}`, warning].filter(Boolean).join('. '),
  };
};
