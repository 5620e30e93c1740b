import { CANCEL } from '../../text/standard-shortcuts.ts';
import { closeNetworkDial } from '../network/open-dial.ts';
import { pageLayoutActions, usePageLayout } from '../page/layout.ts';
import { isCodeOpen } from '../page/open-code.ts';
import { pageSession } from '../store.ts';
import { showsInspector } from '../view/use-inspector-location.ts';
import type { PageCommandsByName } from './command.ts';
import { isRunOrViewShown } from './conditions.ts';

/** Closes or cancels the innermost thing that is open, or else clears the selection. */
const dismiss = (): void => {
  const { isPresenting, occupant } = usePageLayout.getState();
  const state = pageSession.store.getState();
  const { actionError, dial, draft, held, pendingSeek, selection, slicing } = state;
  const showsSelection = showsInspector(state) || (isCodeOpen(state) && selection !== null);
  if (draft !== null) pageSession.closeDraft();
  else if (pendingSeek !== null) pageSession.stay();
  else if (slicing) pageSession.setSlicing(false);
  else if (held !== null) held.putBack();
  else if (actionError !== null) pageSession.dismissError();
  else if (occupant === 'setup' && !showsInspector(state)) pageLayoutActions.closeSetup();
  else if (dial !== null && selection === null) closeNetworkDial();
  else if (isPresenting && !showsSelection) pageLayoutActions.present(false);
  else pageSession.select(null);
};

/** The Escape key. */
export const dismissCommands = {
  dismiss: {
    label: 'Clear the selection, close a panel or exit Present',
    keys: CANCEL.keys,
    isEnabled: (context) => isRunOrViewShown(context) || context.isInLecture,
    run: dismiss,
  },
} satisfies PageCommandsByName;
