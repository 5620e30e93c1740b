import { MAX_REGIONS, supportsRegionPlacement } from '../../../narration/setup.ts';
import { Field } from '../../../ui/Field.tsx';
import { Select } from '../../../ui/Select.tsx';
import { LeaderRegionChooser, RegionChooser } from '../../run/setup/RegionChooser.tsx';
import { MillisField } from './MillisField.tsx';
import styles from './SetupEditorPanel.module.css';
import type { SetupEditor } from './use-setup-editor.ts';

const regionChoices = [
  { value: '0', label: 'No regions' },
  ...Array.from({ length: MAX_REGIONS - 1 }, (_, place) => ({
    value: `${place + 2}`,
    label: `${place + 2} regions`,
  })),
];

const CustomRegions = ({ form: { farMicros, regions }, change }: SetupEditor) => (
  <>
    <Field
      label="Regions"
      explanation="Latency is low within a region. Partition can cut off a whole region."
    >
      <Select
        label="Regions"
        choices={
          regions === 'kept'
            ? [{ value: 'kept', label: 'As they are' }, ...regionChoices]
            : regionChoices
        }
        value={`${regions}`}
        onChange={(value) => change({ regions: value === 'kept' ? 'kept' : Number(value) })}
      />
    </Field>
    {regions !== 'kept' && regions > 0 && (
      <MillisField
        label="Latency between regions"
        micros={farMicros}
        onChange={(far) => change({ farMicros: far })}
      />
    )}
  </>
);

/**
 * The Regions tab of Setup. It has the world map and the first leader's region, followed by custom regions with a
 * latency that the user sets.
 */
export const RegionsSection = (editor: SetupEditor) => {
  const { protocol, scenario, settings } = editor;
  if (!supportsRegionPlacement(protocol, scenario)) return <CustomRegions {...editor} />;
  const leader = settings.find(({ kind }) => kind === 'leader');
  return (
    <>
      <RegionChooser {...editor} />
      {leader && <LeaderRegionChooser {...editor} setting={leader} />}
      <details className={styles['fold']}>
        <summary>Custom regions</summary>
        <CustomRegions {...editor} />
      </details>
    </>
  );
};
