import { memo } from 'react';
import { useSession } from '../../session/store.ts';
import { pathThrough } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import styles from './RegionOutlines.module.css';
import { regionOutline } from './region-outline.ts';

/** Draws an outline around each region's servers. It is used when the scenario stores the servers' positions. */
export const RegionOutlines = memo(({ layout }: { readonly layout: StageLayout }) =>
  useSession(({ run }) => run?.scenario.regions?.names)?.map(({ name, nodes }) => (
    <path
      key={name}
      className={styles['outline']}
      d={pathThrough(regionOutline(layout, nodes), true)}
    />
  )),
);
