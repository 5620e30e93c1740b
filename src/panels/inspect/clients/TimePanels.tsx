import { useShownRun } from '../../common/use-shown-run.ts';
import { SpaceTimeDiagram, type TimeAxisProps } from '../diagram/SpaceTimeDiagram.tsx';
import { DivergenceStrip } from '../divergence/DivergenceStrip.tsx';
import { ClientsStrip } from './ClientsStrip.tsx';

const strips = (axis: TimeAxisProps) => (
  <>
    {axis.run.scenario.clients.length > 0 && <ClientsStrip {...axis} />}
    <DivergenceStrip {...axis} />
  </>
);

/** The space-time diagram, above the clients' operations and the number of states among the replicas. */
export const SpaceTimePanel = () => {
  const run = useShownRun();
  return run && <SpaceTimeDiagram run={run} strips={strips} />;
};

/**
 * The Clients tab, which shows the clients' operations and the number of replica states on a time axis, without the
 * lifelines.
 */
export const ClientsPanel = () => {
  const run = useShownRun();
  return run && <SpaceTimeDiagram run={run} strips={strips} isBare />;
};
