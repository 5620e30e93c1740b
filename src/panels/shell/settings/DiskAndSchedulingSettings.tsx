import { Field } from '../../../ui/Field.tsx';
import { NumberField } from '../../../ui/NumberField.tsx';
import { Select } from '../../../ui/Select.tsx';
import { diskWriteOrderOf, diskWriteOrders, percentOf } from '../../common/setting-choices.ts';
import { MillisField } from './MillisField.tsx';
import styles from './SetupEditorPanel.module.css';
import type { SetupEditor } from './use-setup-editor.ts';

const LONGEST_WAIT_MILLIS = 60_000;

const nextServers = [
  { value: 'next', label: 'the next server' },
  { value: 'random', label: 'any other server' },
] as const;

/** Disk, scheduling and client retry settings. */
export const DiskAndSchedulingSettings = ({ form, change }: SetupEditor) => {
  const { clientSettings, diskMicros, disks, jitterMicros } = form;
  const [quickest, slowest] = diskMicros;
  return (
    <details className={styles['fold']}>
      <summary>Disks, timers and client retries</summary>
      <MillisField
        label="Minimum disk latency"
        step={0.1}
        micros={quickest}
        onChange={(micros) => change({ diskMicros: [micros, slowest] })}
      />
      <MillisField
        label="Maximum disk latency"
        step={0.1}
        micros={slowest}
        onChange={(micros) => change({ diskMicros: [quickest, micros] })}
      />
      <Field
        label="Disk write order"
        explanation="Applies to all disks. To change one server’s disk, click the server."
      >
        <Select
          label="Disk write order"
          choices={
            disks === 'kept'
              ? [{ value: 'kept', label: 'unchanged' }, ...diskWriteOrders]
              : diskWriteOrders
          }
          value={disks === 'kept' ? disks : diskWriteOrderOf(disks)}
          onChange={(order) =>
            change({
              disks:
                order === 'kept'
                  ? order
                  : { failure: 0, ...(disks !== 'kept' && disks), queue: order === 'queue' },
            })
          }
        />
      </Field>
      {disks !== 'kept' && (
        <Field
          label="Lost disk writes"
          explanation="These writes report success but are never stored."
        >
          <NumberField
            label="Lost disk writes"
            unit="%"
            minimum={0}
            maximum={100}
            value={percentOf(disks.failure)}
            onChange={(percent) => change({ disks: { ...disks, failure: percent / 100 } })}
          />
        </Field>
      )}
      <MillisField
        label="Timer jitter"
        explanation="Each timer fires up to this much late."
        micros={jitterMicros[1]}
        onChange={(micros) => change({ jitterMicros: [Math.min(jitterMicros[0], micros), micros] })}
      />
      <MillisField
        label="Client timeout"
        maximum={LONGEST_WAIT_MILLIS}
        micros={clientSettings.timeoutMicros}
        onChange={(timeoutMicros) =>
          change({ clientSettings: { ...clientSettings, timeoutMicros } })
        }
      />
      <Field
        label="Client attempts"
        explanation="After the last attempt, the operation’s outcome is unknown to the client."
      >
        <NumberField
          label="Client attempts"
          unit="times"
          minimum={1}
          maximum={100}
          value={clientSettings.attempts}
          onChange={(attempts) =>
            change({ clientSettings: { ...clientSettings, attempts: Math.round(attempts) } })
          }
        />
      </Field>
      <Field label="Clients retry with">
        <Select
          label="Clients retry with"
          choices={nextServers}
          value={clientSettings.nextServer ?? 'next'}
          onChange={(nextServer) => change({ clientSettings: { ...clientSettings, nextServer } })}
        />
      </Field>
    </details>
  );
};
