import { useMemo } from 'react';
import { mapOfScenario } from '../../../course/lecture/figures/map-figure.ts';
import type { Run } from '../../../sim/run/run.ts';
import { StaticRegionMap } from '../setup/StaticRegionMap.tsx';
import styles from './WhatIfPlacementMap.module.css';

/** The map of the placement that a table tests, with its first leader. */
export const WhatIfPlacementMap = ({ protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>) => {
  const figure = useMemo(() => mapOfScenario(protocol, scenario), [protocol, scenario]);
  return (
    <div className={styles['map']} role="img" aria-label={figure.description}>
      <StaticRegionMap figure={figure} />
    </div>
  );
};
