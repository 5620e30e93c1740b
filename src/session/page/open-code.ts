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
