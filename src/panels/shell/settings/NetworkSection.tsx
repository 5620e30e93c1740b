import { Field } from '../../../ui/Field.tsx';
import { NumberField } from '../../../ui/NumberField.tsx';
import { Select } from '../../../ui/Select.tsx';
import { latencyDistributions, linkFaultChoices, percentOf } from '../../common/setting-choices.ts';
import { MillisField } from './MillisField.tsx';
import styles from './SetupEditorPanel.module.css';
import type { SetupEditor } from './use-setup-editor.ts';

/** The latency and the faults of all links. */
export const NetworkSection = ({ form, change }: SetupEditor) => {
  const { network } = form;
  const [shortest, longest] = network.latencyMicros;
  const setLatency = (latencyMicros: readonly [number, number]): void =>
    change({ network: { ...network, latencyMicros } });
  return (
    <section className={styles['section']}>
      <p className={styles['note']}>
        These apply from the start of the run. To lose or delay messages from now on, use Partition.
      </p>
      <MillisField
        label="Minimum latency"
        micros={shortest}
        onChange={(micros) => setLatency([micros, longest])}
      />
      <MillisField
        label="Maximum latency"
        micros={longest}
        onChange={(micros) => setLatency([shortest, micros])}
      />
      <Field
        label="Latency distribution"
        explanation="This is propagation delay, which does not depend on message size or load."
      >
        <Select
          label="Latency distribution"
          choices={latencyDistributions}
          value={network.spread ?? 'even'}
          onChange={(spread) => change({ network: { ...network, spread } })}
        />
      </Field>
      {linkFaultChoices.map(({ name, label }) => (
        <Field key={name} label={label}>
          <NumberField
            label={label}
            unit="%"
            minimum={0}
            maximum={100}
            value={percentOf(network[name])}
            onChange={(percent) => change({ network: { ...network, [name]: percent / 100 } })}
          />
        </Field>
      ))}
    </section>
  );
};
