import type { ComponentProps, ReactNode } from 'react';
import type { WorldRegion } from '../../../sim/scenario/world-regions.ts';
import { REGION_CSS_OFFSETS } from './map-geometry.ts';
import outline from './outline.json' with { type: 'json' };

interface RegionMapProps extends ComponentProps<'div'> {
  /** A style sheet with the classes `map`, `world` and `site`. */
  readonly classes: Readonly<Record<string, string>>;
  /** SVG shapes to draw over the land, in the coordinates of `outline.json`. */
  readonly overlay?: ReactNode;
  readonly siteAttributes?: (region: WorldRegion) => ComponentProps<'div'>;
  /** Renders the content at a region's position, such as its name and its nodes. */
  readonly renderSite: (region: WorldRegion) => ReactNode;
}

/** A world map with caller-supplied content at each of the seven regions. */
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
