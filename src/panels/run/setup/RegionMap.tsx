import type { ComponentProps, ReactNode } from 'react';
import type { WorldRegion } from '../../../sim/scenario/world-regions.ts';
import { REGION_CSS_OFFSETS } from './map-geometry.ts';
import outline from './outline.json' with { type: 'json' };

interface RegionMapProps extends ComponentProps<'div'> {
  /** A style sheet with the classes `map`, `world` and `site`. */
  readonly classes: Readonly<Record<string, string>>;
  /** Shapes over the land, in the outline's coordinates. */
  readonly overlay?: ReactNode;
  readonly siteAttributes?: (region: WorldRegion) => ComponentProps<'div'>;
  /** Returns a region's name and nodes. */
  readonly renderSite: (region: WorldRegion) => ReactNode;
}

/** The world, with something at each of the seven regions. */
export const RegionMap = ({
  children,
  classes,
  overlay,
  renderSite,
  siteAttributes,
  ...attributes
}: RegionMapProps) => (
  <div className={classes['map']} {...attributes}>
    <svg
      className={classes['world']}
      viewBox={`0 0 ${outline.width} ${outline.height}`}
      aria-hidden="true"
    >
      <path d={outline.land} />
      {overlay}
    </svg>
    {children}
    {REGION_CSS_OFFSETS.map(({ isAbove, offsets, region }) => (
      <div
        key={region}
        className={classes['site']}
        style={offsets}
        data-site={region}
        data-above={isAbove}
        {...siteAttributes?.(region)}
      >
        {renderSite(region)}
      </div>
    ))}
  </div>
);
