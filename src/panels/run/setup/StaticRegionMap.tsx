import type { MapFigure } from '../../../course/lecture/figures/map-figure.ts';
import { formatDuration } from '../../../kit/presentation/words.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import { formatRegion } from '../../../sim/scenario/regions.ts';
import { roundTripMicros, type WorldRegion } from '../../../sim/scenario/world-regions.ts';
import chooser from './RegionChooser.module.css';
import { RegionMap } from './RegionMap.tsx';
import styles from './StaticRegionMap.module.css';

/** The map of regions with a placement, and without its controls. */
export const StaticRegionMap = ({ figure }: { readonly figure: MapFigure }) => {
  const { leader, legend, origin, placement } = figure;
  const used = new Set(Object.values(placement));
  const renderSite = (region: WorldRegion) => (
    <>
      <span
        className={chooser['region']}
        data-origin={region === origin}
        data-unused={used.size > 0 && !used.has(region)}
      >
        <b>{formatRegion(region)}</b>
        {region !== origin && <span>{formatDuration(roundTripMicros(origin, region))}</span>}
      </span>
      <span className={chooser['tokens']} translate="no">
        {Object.keys(placement)
          .filter((id) => placement[id] === region)
          .map((id) => (
            <span
              key={id}
              className={chooser['token']}
              data-server={isServerId(id)}
              data-leads={id === leader}
            >
              {id}
            </span>
          ))}
      </span>
    </>
  );
  return (
    <div className={styles['map']}>
      <RegionMap classes={chooser} renderSite={renderSite} />
      <p>{legend}</p>
    </div>
  );
};
