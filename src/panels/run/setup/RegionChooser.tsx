import { useMemo } from 'react';
import {
  explainThreeRegionAdjustment,
  firstLeaderOf,
  moveNodeToRegion,
  regionPlacementOf,
  type ScenarioChanges,
  timeoutScaleOf,
} from '../../../narration/setup.ts';
import {
  leaderChoicesOf,
  placementChangesOf,
  type RegionChoice,
  regionChoicesOf,
} from '../../../session/setup/region-choices.ts';
import type { ShownSetting } from '../../../session/setup/shown-setup.ts';
import type { Run } from '../../../sim/run/run.ts';
import styles from './RegionChooser.module.css';
import options from './SetupRow.module.css';
import { WorldMap } from './WorldMap.tsx';

interface RegionChooserProps extends Pick<Run, 'protocol' | 'scenario'> {
  readonly onChoose: (changes: ScenarioChanges) => void;
}

const Choices = ({
  choices,
  onChoose,
}: Pick<RegionChooserProps, 'onChoose'> & { readonly choices: readonly RegionChoice[] }) => (
  <span className={options['options']}>
    {choices.map(({ findChanges, isChosen, label }) => (
      <button
        key={label}
        type="button"
        className={options['option']}
        aria-pressed={isChosen}
        onClick={() => onChoose(findChanges())}
      >
        {label}
      </button>
    ))}
  </span>
);

/** Chooses the region of the first leader. */
export const LeaderRegionChooser = ({
  protocol,
  scenario,
  setting: { label, value },
  onChoose,
}: RegionChooserProps & { readonly setting: ShownSetting }) => (
  <div className={options['row']} role="group" aria-label={label}>
    <span className={options['label']}>{label}</span>
    <Choices choices={leaderChoicesOf(protocol, scenario, value)} onChoose={onChoose} />
    <p className={options['explanation']}>
      The map marks the first one. After a failure, the protocol chooses the next.
    </p>
  </div>
);

/**
 * Lets the user choose the regions of the servers and clients, either from predefined placements or by moving nodes on
 * the map.
 */
export const RegionChooser = ({ protocol, scenario, onChoose }: RegionChooserProps) => {
  const scale = timeoutScaleOf(protocol, scenario);
  const note = explainThreeRegionAdjustment(protocol, scenario);
  const leader = useMemo(() => firstLeaderOf(protocol, scenario), [protocol, scenario]);
  return (
    <div className={styles['chooser']} role="group" aria-label="Regions">
      <Choices choices={regionChoicesOf(protocol, scenario)} onChoose={onChoose} />
      <WorldMap
        placement={regionPlacementOf(scenario)}
        leader={leader}
        onMove={(id, region) =>
          onChoose(placementChangesOf(moveNodeToRegion(protocol, scenario, id, region)))
        }
      />
      <p className={styles['source']}>
        {note && <b>{note} </b>}
        {`Median round trips between Azure regions, as measured by Microsoft in 2026. Within a region, 1 ms is assumed.${scale > 1 ? ` Timeouts are ${scale}× longer to match.` : ''}`}
      </p>
    </div>
  );
};
