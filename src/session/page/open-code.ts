/* When the column beside the stage shows the code of a protocol that was written in the page. */
import { isServerId } from '../../sim/data/identifiers.ts';
import type { SessionState } from '../state.ts';
import type { Selection } from '../view/selection.ts';
import { type PageLayout, usePageLayout } from './layout.ts';

/** Returns whether the code is open, although a selection's panel may cover it. A pair of clusters has no room for it. */
export const isCodeOpen = (
  { companion, run }: Pick<SessionState, 'companion' | 'run'>,
  { occupant }: Pick<PageLayout, 'occupant'> = usePageLayout.getState(),
): boolean => occupant === 'code' && run?.protocol.code !== undefined && companion === null;

const isServer = (selection: Selection | null): boolean =>
  selection?.kind === 'node' && isServerId(selection.id);

/**
 * Returns whether a click shows its selection in the code instead of in a panel. The code marks a selected server's
 * latest step. If a server's panel covers the code already, that panel follows the click.
 */
export const selectsInCode = (state: SessionState, clicked: Selection): boolean =>
  isCodeOpen(state) && isServer(clicked) && !(state.isInspecting && isServer(state.selection));

/** From this width, a link opens with its code unless it names another view. */
const MIN_WIDTH_PIXELS = 1_000;

/** The page on which a run opens. */
interface OpeningPage {
  readonly wasOpen: boolean;
  /** Whether the previous run had the same code, as when the user chooses one of its stories. */
  readonly isSameProtocol: boolean;
  /** Whether the run is presented, embedded or a slide of an exported lecture. */
  readonly isSlide: boolean;
  /** Whether the address has opened Whole run, as `?timestamps` does. */
  readonly hasWholeRun: boolean;
  /** Whether the code would cover the whole page, as on a phone. */
  readonly isSheet: boolean;
  readonly widthPixels: number;
}

/** Returns whether a run opens with its code. One that opens without a link, as after Run, leaves the code as it was. */
export const opensCode = (linked: SessionState['linkedEditor'], page: OpeningPage): boolean => {
  if (linked === undefined || page.isSheet) return page.wasOpen;
  if (linked !== 'auto') return linked === 'open';
  if (page.isSlide || page.hasWholeRun) return false;
  return page.isSameProtocol ? page.wasOpen : page.widthPixels >= MIN_WIDTH_PIXELS;
};
