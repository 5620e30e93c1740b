import type { ChangeEvent } from 'react';
import type { FormValues } from '../../../session/storage/drafts.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { DiskField } from '../../../sim/protocol/disk-form.ts';
import styles from './InitialState.module.css';
import { stateFieldControlName } from './state-form.ts';

interface InitialStateRowProps {
  readonly id: NodeId;
  readonly servers: readonly NodeId[];
  readonly fields: readonly DiskField[];
  readonly values: FormValues;
  readonly errors: FormValues;
  readonly onChange: (name: string, value: string) => void;
}

const Cell = ({
  id,
  servers,
  field,
  values,
  errors,
  onChange,
}: Omit<InitialStateRowProps, 'fields'> & { readonly field: DiskField }) => {
  const name = stateFieldControlName(id, field);
  const value = values[name] ?? '';
  const choices = field.notation.choices?.(servers);
  const control = {
    name,
    value,
    'aria-label': `${field.name} of ${id}`,
    'aria-invalid': name in errors,
    'aria-describedby': name in errors ? `error-${name}` : `hint-${field.name}`,
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLSelectElement>) =>
      onChange(name, target.value),
  };
  return (
    <div className={field.notation.isShort ? styles['short'] : styles['long']}>
      <span aria-hidden="true">{field.name}</span>
      {choices === undefined ? (
        <input {...control} autoComplete="off" autoCapitalize="off" spellCheck={false} />
      ) : (
        <select {...control}>
          {[...new Set(['', ...choices, value])].map((choice) => (
            <option key={choice} value={choice}>
              {choice || '–'}
            </option>
          ))}
        </select>
      )}
    </div>
  );
};

/** One server's fields, followed by their errors. */
export const InitialStateRow = ({ fields, ...row }: InitialStateRowProps) => (
  <div className={styles['row']}>
    <b className={styles['server']} translate="no">
      {row.id}
    </b>
    <div className={styles['cells']}>
      {fields.map((field) => (
        <Cell key={field.name} field={field} {...row} />
      ))}
    </div>
    {fields
      .map((field) => stateFieldControlName(row.id, field))
      .filter((name) => name in row.errors)
      .map((name) => (
        <p key={name} id={`error-${name}`} className={styles['error']}>
          {row.errors[name]}
        </p>
      ))}
  </div>
);
