import { useShownRun } from '../../../common/use-shown-run.ts';
import { ClusterStatisticsOverview } from './ClusterStatisticsOverview.tsx';

/** The Statistics tab of Whole run. */
export const Statistics = () => {
  const run = useShownRun();
  return run && <ClusterStatisticsOverview run={run} />;
};
