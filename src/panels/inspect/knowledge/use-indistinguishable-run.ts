import { useCallback } from 'react';
import type { IndistinguishableRun } from '../../../narration/local.ts';
import {
  canSuggestIndistinguishableRun,
  searchIndistinguishableRun,
} from '../../../session/branches/other-run.ts';
import { usePageLayout } from '../../../session/page/layout.ts';
import {
  pageSession,
  primarySessionOf,
  useContextSession,
  useSession,
} from '../../../session/store.ts';
import { useIsNearQuestion } from '../../../session/story/use-is-near-question.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { useAsync } from '../../common/use-async.ts';

/**
 * Searches for an indistinguishable run (another run in which node `id` has had the same inputs up to the moment
 * shown). Returns null until one is found. Unmounting cancels the search.
 */
export const useIndistinguishableRun = (id: NodeId): IndistinguishableRun | null => {
  const session = useContextSession();
  // Make no suggestion if the stage is hidden. The suggestion reveals the real fault, which a lecturer may have hidden
  // the stage to conceal.
  const hasOnlyColumn = usePageLayout(({ pictures }) => pictures === 'side');
  const isInColumn = useSession(({ inspectorPlace }) => inspectorPlace === 'column');
  // Only the page's own run and its second cluster can show the other run, because only they have the strip that leads
  // back from it.
  const isOnPage = primarySessionOf(session) === pageSession;
  const isAllowed = !useIsNearQuestion() && !(isInColumn && hasOnlyColumn) && isOnPage;
  const scenario = useSession(({ run }) => run?.scenario);
  const moment = useSession((state) =>
    isAllowed && canSuggestIndistinguishableRun(state, id)
      ? `${state.run?.nowMicros} ${state.run?.eventCount}`
      : null,
  );
  const { value } = useAsync(
    useCallback(
      async (signal) =>
        scenario && moment ? searchIndistinguishableRun(session, id, signal) : null,
      [id, moment, session, scenario],
    ),
  );
  return value ?? null;
};
