import styles from './FieldTree.module.css';
import { type DataField, toDataFields } from './fields.ts';

/** Nested data as an indented list of fields. */
export const FieldTree = (
  props: { readonly value: object } | { readonly fields: readonly DataField[] },
) => {
  const fields = 'fields' in props ? props.fields : toDataFields(props.value);
  return fields.length === 0 ? (
    <p className={styles['none']}>no fields</p>
  ) : (
    <Fields fields={fields} />
  );
};

const Fields = ({ fields }: { readonly fields: readonly DataField[] }) => (
  <dl className={styles['fields']}>
    {fields.map((field) => (
      <div key={field.name} className={styles['field']} data-kind={field.kind}>
        <dt className={styles['name']}>{field.name}</dt>
        <dd className={styles['value']} translate="no">
          {field.kind === 'value' ? field.text : <Fields fields={field.fields} />}
        </dd>
      </div>
    ))}
  </dl>
);
