import { useMemo } from 'react';
import { mapOfScenario } from '../../../course/lecture/figures/map-figure.ts';
import type { Run } from '../../../sim/run/run.ts';
import { StillMap } from '../setup/StillMap.tsx';
import styles from './CaseMap.module.css';

/** The map of the placement that a table tests, with its first leader. */
export const CaseMap = ({ protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>) => {
  const figure = useMemo(() => mapOfScenario(protocol, scenario), [protocol, scenario]);
  return (
    <div className={styles['map']} role="img" aria-label={figure.description}>
      <StillMap figure={figure} />
    </div>
  );
};
