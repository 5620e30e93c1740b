import { type FormEvent, useState } from 'react';
import { formatSeconds } from '../../../scenario/links/seconds.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { InterventionKind, ScriptEntry } from '../../../sim/scenario/intervention.ts';
import { Select } from '../../../ui/Select.tsx';
import {
  type InterventionFieldValues,
  type InterventionFormContext,
  interventionFieldsOf,
  interventionFieldValuesOf,
  interventionKindChoices,
  parseIntervention,
  parseTime,
} from '../../run/interventions/intervention-form.ts';
import styles from './ScriptLineForm.module.css';
import { type LineFormError, ScriptLineForm, TimeField } from './ScriptLineForm.tsx';
import { useMessageChoices } from './use-message-choices.ts';

/** Returns the nodes and the protocol that an action's form offers. */
export const actionFormContextOf = ({ world, protocol }: Run): InterventionFormContext => {
  const of = (kind: 'server' | 'client') =>
    world.nodeIds.filter((id) => world.node(id).kind === kind);
  return { servers: of('server'), clients: of('client'), protocol };
};

interface ScriptEntryFormProps {
  readonly entry: ScriptEntry;
  readonly around: InterventionFormContext;
  readonly untilMicros: number;
  readonly submit: string;
  /** Whether the user has just opened the form, which then takes the focus. */
  readonly isNew?: boolean;
  readonly onSubmit: (entry: ScriptEntry) => void;
  readonly onCancel: () => void;
}

/**
 * Gives each drop-down field of an action's kind a valid value: the current one if it is offered, or else the first
 * choice. The field `to` gets the second choice, so that it differs from `from`.
 */
const withFirstChoices = (
  kind: InterventionKind,
  values: InterventionFieldValues,
  around: InterventionFormContext,
): InterventionFieldValues => {
  const filled: Record<string, string> = { ...values };
  for (const { name, choices } of interventionFieldsOf(kind, values, around)) {
    if (choices === null) continue;
    if (choices.some(({ value }) => value === filled[name])) continue;
    filled[name] = choices[name === 'to' && choices[0]?.value !== '' ? 1 : 0]?.value ?? '';
  }
  return filled;
};

/** The form for an action's time, kind and fields. */
export const ScriptEntryForm = ({
  entry,
  around,
  untilMicros,
  submit,
  isNew = false,
  onSubmit,
  onCancel,
}: ScriptEntryFormProps) => {
  const [time, setTime] = useState(formatSeconds(entry.atMicros));
  const [kind, setKind] = useState<InterventionKind>(entry.intervention.kind);
  const [values, setValues] = useState<InterventionFieldValues>(
    interventionFieldValuesOf(entry.intervention),
  );
  const [wrong, setWrong] = useState<LineFormError | null>(null);
  const atMicros = parseTime(time, untilMicros);
  const hasMessage = interventionFieldsOf(kind, values, around).some(
    ({ name }) => name === 'message',
  );
  const messages = useMessageChoices(
    entry,
    hasMessage && typeof atMicros === 'number' ? atMicros : null,
  );
  const shown = withFirstChoices(kind, values, { ...around, messages });
  const fields = interventionFieldsOf(kind, shown, { ...around, messages });
  const kinds = interventionKindChoices(around);

  const onForm = (event: FormEvent): void => {
    event.preventDefault();
    if (typeof atMicros !== 'number') {
      setWrong({ what: 'time', sentence: atMicros.wrong });
      return;
    }
    const intervention = parseIntervention(kind, shown, around);
    if ('wrong' in intervention) {
      setWrong({ what: 'rest', sentence: intervention.wrong });
      return;
    }
    setWrong(null);
    // `afterStep` is the action's position among the events of its instant, so it is kept only if the time is
    // unchanged.
    const { afterStep } = entry;
    const keepsStep = afterStep !== undefined && atMicros === entry.atMicros;
    onSubmit({ atMicros, ...(keepsStep ? { afterStep } : {}), intervention });
  };

  return (
    <ScriptLineForm
      submit={submit}
      wrong={wrong}
      isNew={isNew}
      onSubmit={onForm}
      onCancel={onCancel}
    >
      <TimeField
        isWrong={wrong?.what === 'time'}
        value={time}
        onChange={(event) => setTime(event.target.value)}
      />
      <div className={styles['field']}>
        <span aria-hidden="true">What</span>
        <Select
          label="What"
          choices={kinds}
          value={kind}
          onChange={(chosen) => {
            const found = kinds.find(({ value }) => value === chosen);
            if (found !== undefined) setKind(found.value);
          }}
        />
      </div>
      {fields.map(({ name, label, choices }) =>
        choices === null ? (
          <label key={name} className={styles['field']}>
            <span>{label}</span>
            <input
              className={styles['text']}
              value={shown[name] ?? ''}
              maxLength={200}
              onChange={(event) => setValues({ ...shown, [name]: event.target.value })}
            />
          </label>
        ) : (
          <div key={name} className={styles['field']} data-wide={name === 'message'}>
            <span aria-hidden="true">{label}</span>
            <Select
              label={label}
              choices={choices}
              value={shown[name] ?? ''}
              onChange={(value) => setValues({ ...shown, [name]: value })}
            />
          </div>
        ),
      )}
    </ScriptLineForm>
  );
};
