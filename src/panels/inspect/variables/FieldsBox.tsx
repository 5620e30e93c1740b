import type { VariableRow } from '../../../narration/variables.ts';
import { VariableRows } from './VariableRows.tsx';
import styles from './Variables.module.css';

interface Props {
  readonly title: string;
  readonly rows: readonly VariableRow[];
}

/** The fields of a message, a client or a link, in the form of a server's variables. */
export const FieldsBox = ({ rows, title }: Props) =>
  rows.length > 0 && (
    <section className={styles['box']} aria-label={title}>
      <h3>{title}</h3>
      <VariableRows rows={rows} />
    </section>
  );
