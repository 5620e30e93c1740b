import type { ComponentProps, ReactNode } from 'react';
import type { WorldRegion } from '../../../sim/scenario/world-regions.ts';
import { SITES } from './map-geometry.ts';
import outline from './outline.json' with { type: 'json' };
import styles from './RegionChooser.module.css';

interface RegionMapProps extends ComponentProps<'div'> {
  /** Returns a region's name and nodes. */
  readonly renderSite: (region: WorldRegion) => ReactNode;
}

/** The world, with something at each of the seven regions. It scales with its type. */
export const RegionMap = ({ renderSite, ...attributes }: RegionMapProps) => (
  <div className={styles['map']} {...attributes}>
    <svg viewBox={`0 0 ${outline.width} ${outline.height}`} aria-hidden="true">
      <path d={outline.land} />
    </svg>
    {SITES.map(({ isAbove, offsets, region }) => (
      <div
        key={region}
        className={styles['site']}
        style={offsets}
        data-site={region}
        data-above={isAbove}
      >
        {renderSite(region)}
      </div>
    ))}
  </div>
);
