import { placementOf, type ScenarioChanges, timeoutScaleOf } from '../../../narration/setup.ts';
import { moveNode, regionChoicesOf } from '../../../session/setup/region-choices.ts';
import type { Run } from '../../../sim/run/run.ts';
import styles from './RegionChooser.module.css';
import options from './SetupPopover.module.css';
import { WorldMap } from './WorldMap.tsx';

interface RegionChooserProps extends Pick<Run, 'protocol' | 'scenario'> {
  readonly onChoose: (changes: ScenarioChanges) => void;
}

/** Chooses where the servers and clients are: a ready placement, or any other on the map. */
export const RegionChooser = ({ protocol, scenario, onChoose }: RegionChooserProps) => {
  const scale = timeoutScaleOf(protocol, scenario);
  return (
    <div className={styles['chooser']} role="group" aria-label="Regions">
      <span className={options['options']}>
        {regionChoicesOf(scenario).map(({ changes, isChosen, label }) => (
          <button
            key={label}
            type="button"
            className={options['option']}
            aria-pressed={isChosen}
            onClick={() => onChoose(changes)}
          >
            {label}
          </button>
        ))}
      </span>
      <WorldMap
        placement={placementOf(scenario)}
        onMove={(id, region) => onChoose(moveNode(scenario, id, region))}
      />
      <p className={styles['source']}>
        {`Median round trips between Azure regions, as measured by Microsoft in 2026. Within a region, 1 ms is assumed.${scale > 1 ? ` Timeouts are ${scale}× longer to match.` : ''}`}
      </p>
    </div>
  );
};
