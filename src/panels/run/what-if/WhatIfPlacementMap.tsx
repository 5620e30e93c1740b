import { useMemo } from 'react';
import { mapOfScenario } from '../../../course/lecture/figures/map-figure.ts';
import type { Run } from '../../../sim/run/run.ts';
import { StaticRegionMap } from '../setup/StaticRegionMap.tsx';
import styles from './WhatIfPlacementMap.module.css';

/** A world map of the regions in which a What if table's cluster is placed, with its first leader marked. */
export const WhatIfPlacementMap = ({ protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>) => {
  const figure = useMemo(() => mapOfScenario(protocol, scenario), [protocol, scenario]);
  return (
    <div className={styles['map']} role="img" aria-label={figure.description}>
      <StaticRegionMap figure={figure} />
    </div>
  );
};
