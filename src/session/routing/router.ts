import type { Run } from '../../sim/run/run.ts';
import { createOwner, type Owner } from '../../workers/owner.ts';
import type { UndoRedoStacks } from '../branches/branching.ts';
import { pageSession } from '../store.ts';
import { createHistoryEntryTracker, type HistoryEntryTracker } from './address-bar.ts';
import { createUrlSynchronizer, type UrlSynchronizer } from './address-writer.ts';

/** The number of history entries whose undo steps are kept for Back and Forward. */
const MAX_KEPT_ENTRIES = 20;

/**
 * The state of the user's latest navigation. The router changes it both when it opens an address and when it writes
 * one.
 */
interface Navigation {
  /** Provides the abort signal of the link that is loading. */
  readonly owner: Owner;
  /** Whether a link is still loading. */
  isArriving: boolean;
  /** The run that was open when the last navigation began. */
  runBefore: Run | null;
  /** Whether a run has opened without a link, and has yet to get its address. */
  hasOpened: boolean;
}

/** The parts of a running router. */
export interface Router {
  readonly bar: HistoryEntryTracker;
  readonly writer: UrlSynchronizer;
  readonly navigation: Navigation;
  /** The undo steps of the latest history entries, by entry ID. */
  readonly undoSteps: Map<string, UndoRedoStacks>;
}

/** Creates a router that has opened nothing yet. */
export const createRouter = (): Router => {
  const bar = createHistoryEntryTracker();
  return {
    bar,
    writer: createUrlSynchronizer(bar),
    navigation: { owner: createOwner(), isArriving: false, runBefore: null, hasOpened: false },
    undoSteps: new Map(),
  };
};

/** Stores the session's undo steps under the current history entry's ID. */
export const saveUndoStepsForHistoryEntry = ({ bar, undoSteps }: Router): void => {
  undoSteps.delete(bar.id());
  undoSteps.set(bar.id(), pageSession.undoSteps());
  for (const id of [...undoSteps.keys()].slice(0, -MAX_KEPT_ENTRIES)) undoSteps.delete(id);
};

/** Ends the wait for a link. If it is still loading, it will never open. */
export const stopWaitingForLink = ({ navigation }: Router): void => {
  navigation.owner.abort();
  navigation.isArriving = false;
  pageSession.store.setState({ isOpeningLink: false });
};
