import { useCallback } from 'react';
import type { Twin } from '../../../narration/local.ts';
import { canOfferOtherRun, searchOtherRun } from '../../../session/branches/other-run.ts';
import { session, useOwnSession, useSession } from '../../../session/store.ts';
import { useIsAsking } from '../../../session/story/use-is-asking.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { useAsync } from '../../common/use-async.ts';

/** Returns the twin to offer for a node at the moment shown. The search ends with the component. */
export const useTwin = (id: NodeId): Twin | null => {
  const own = useOwnSession();
  // Only the page's own run has a strip that leads back.
  const isAllowed = !useIsAsking() && own === session;
  const scenario = useSession(({ run }) => run?.scenario);
  const moment = useSession((state) =>
    isAllowed && canOfferOtherRun(state, id)
      ? `${state.run?.nowMicros} ${state.run?.eventCount}`
      : null,
  );
  const { value } = useAsync(
    useCallback(
      async (signal) => (scenario && moment ? searchOtherRun(own, id, signal) : null),
      [id, moment, own, scenario],
    ),
  );
  return value ?? null;
};
