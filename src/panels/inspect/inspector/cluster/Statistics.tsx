import { useShownRun } from '../../../common/use-shown-run.ts';
import { Overview } from './Overview.tsx';

/** The Statistics tab of Whole run. */
export const Statistics = () => {
  const run = useShownRun();
  return run && <Overview run={run} />;
};
