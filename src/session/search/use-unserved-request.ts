import { useMemo } from 'react';
import { findStall, type UnservedRequest } from '../../check/changed/stall.ts';
import { isBlocked } from '../../check/metrics/blocked-requests.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import type { Run } from '../../sim/run/run.ts';

/** Returns the request at which a changed algorithm has stopped answering by the moment shown, or null. */
export const useUnservedRequest = (run: Run): UnservedRequest | null => {
  const { nowMicros, protocol, scenario } = run;
  // Finding a stall needs replays, so try only after the last action, and only if a request has failed or is blocked.
  const isSuspect =
    isChanged(scenario) &&
    scenario.script.every(({ atMicros }) => atMicros <= nowMicros) &&
    run.operations.some((each) => each.outcome === 'fail' || isBlocked(each, nowMicros));
  const stall = useMemo(
    () => (isSuspect ? findStall(protocol, scenario) : null),
    [isSuspect, protocol, scenario],
  );
  return stall !== null && stall.atMicros <= nowMicros ? stall : null;
};
