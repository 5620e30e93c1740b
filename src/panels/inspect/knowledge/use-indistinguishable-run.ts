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

/** Returns the indistinguishable run to offer for a node at the moment shown. The search ends with the component. */
export const useIndistinguishableRun = (id: NodeId): IndistinguishableRun | null => {
  const session = useContextSession();
  // The offer reveals the real fault, which a lecturer may be hiding with the stage.
  const hasOnlyColumn = usePageLayout(({ pictures }) => pictures === 'side');
  const isInColumn = useSession(({ inspectorPlace }) => inspectorPlace === 'column');
  // Only the page's own run, or its pair, has a strip that leads back.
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
