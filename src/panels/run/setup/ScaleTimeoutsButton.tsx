import {
  needsLongerTimeouts,
  type ScenarioChanges,
  scaledTimeoutsChange,
} from '../../../narration/setup.ts';
import { applySetup } from '../../../session/setup/apply-setup.ts';
import { scenarioWithPendingSetupOf } from '../../../session/setup/wanted-scenario.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { Button } from '../../../ui/Button.tsx';

/**
 * The "Scale timeouts" button, which adjusts all timeouts to the network's latency. It appears only if some timeout is
 * too short.
 */
export const ScaleTimeoutsButton = ({
  onScale = (changes) => applySetup(pageSession, changes),
}: {
  readonly onScale?: (changes: ScenarioChanges) => void;
}) => {
  const protocol = useSession(({ run }) => run?.protocol);
  const scenario = useSession(scenarioWithPendingSetupOf);
  if (!protocol || !scenario || !needsLongerTimeouts(protocol, scenario)) return null;
  return (
    <Button
      tip="Fit the timeouts of all servers and clients to the network’s latency"
      onClick={() => onScale(scaledTimeoutsChange(protocol, scenario))}
    >
      Scale timeouts
    </Button>
  );
};
