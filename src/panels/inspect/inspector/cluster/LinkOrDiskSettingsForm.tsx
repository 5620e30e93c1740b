import { type ReactNode, useState } from 'react';
import { type MicrosRange, milliseconds } from '../../../../sim/data/time.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Field } from '../../../../ui/Field.tsx';
import { NumberField } from '../../../../ui/NumberField.tsx';
import { percentOf } from '../../../common/setting-choices.ts';
import styles from './LinkOrDiskSettingsForm.module.css';
import { changedSettings, validateLatency } from './settings-draft.ts';

interface LinkOrDiskSettingsFormProps<Settings> {
  readonly settings: Settings;
  /** The link or disk, for screen readers: `n1 to n2`. */
  readonly whose: string;
  readonly leastLatencyMillis: number;
  /** Renders the fields other than latency. */
  readonly children: (draft: Settings, change: (part: Partial<Settings>) => void) => ReactNode;
  /** The targets to which changes can be applied, narrowest first. */
  readonly scopes: readonly {
    readonly label: string;
    readonly apply: (changed: Partial<Settings>) => void;
  }[];
}

/**
 * Edits a draft of a link's or disk's settings. Use the settings as its `key` to reset the draft
 * when they change.
 */
export const LinkOrDiskSettingsForm = <Settings extends { readonly latencyMicros: MicrosRange }>({
  settings,
  whose,
  leastLatencyMillis,
  children,
  scopes,
}: LinkOrDiskSettingsFormProps<Settings>) => {
  const [draft, setDraft] = useState(settings);
  const { latencyMicros } = draft;
  const problem = validateLatency(latencyMicros);
  const changed = changedSettings(draft, settings);
  const canApply = problem === null && Object.keys(changed).length > 0;
  const ends = [
    { label: 'Latency from', name: 'Minimum latency' },
    { label: 'to', name: 'Maximum latency' },
  ];
  return (
    <form
      className={styles['form']}
      // The fields enforce their ranges; native validation would also reject fractional steps.
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        if (canApply) scopes[0]?.apply(changed);
      }}
    >
      {ends.map(({ label, name }, end) => (
        <Field key={name} label={label}>
          <NumberField
            label={`${name}, ${whose}`}
            unit="ms"
            minimum={leastLatencyMillis}
            maximum={60_000}
            value={(latencyMicros[end] ?? 0) / 1_000}
            onChange={(millis) => {
              const [shortest, longest] = latencyMicros;
              const micros = milliseconds(millis);
              setDraft({
                ...draft,
                latencyMicros: end === 0 ? [micros, longest] : [shortest, micros],
              });
            }}
          />
        </Field>
      ))}
      {children(draft, (part) => setDraft({ ...draft, ...part }))}
      {problem !== null && (
        <p className={styles['problem']} role="alert">
          {problem}
        </p>
      )}
      {canApply && (
        <div className={styles['apply']}>
          {scopes.map(({ label, apply }, place) =>
            place === 0 ? (
              <Button key={label} type="submit" variant="accent">
                {label}
              </Button>
            ) : (
              <Button key={label} onClick={() => apply(changed)}>
                {label}
              </Button>
            ),
          )}
        </div>
      )}
    </form>
  );
};

interface PercentFieldProps {
  readonly label: string;
  readonly whose: string;
  /** The probability, from 0 to 1. */
  readonly share: number;
  readonly onChange: (share: number) => void;
}

/** Edits a probability as a percentage. */
export const PercentField = ({ label, whose, share, onChange }: PercentFieldProps) => (
  <Field label={label}>
    <NumberField
      label={`${label}, ${whose}`}
      unit="%"
      minimum={0}
      maximum={100}
      value={percentOf(share)}
      onChange={(percent) => onChange(percent / 100)}
    />
  </Field>
);
