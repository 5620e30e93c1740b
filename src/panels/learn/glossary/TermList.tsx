import type { GlossaryEntry } from '../../../scenario/glossary-entries.ts';
import styles from './Glossary.module.css';
import { TermDefinition } from './TermDefinition.tsx';

interface TermListProps {
  readonly entries: readonly GlossaryEntry[];
  readonly onFollow: () => void;
}

/** A list of terms with their definitions. */
export const TermList = ({ entries, onFollow }: TermListProps) => (
  <dl className={styles['list']}>
    {entries.map((entry) => (
      <div key={entry.id}>
        <dt className={styles['name']}>
          {entry.term}{' '}
          {entry.protocol && <span className={styles['note']}>{entry.protocol.title}</span>}
        </dt>
        <dd>
          <TermDefinition entry={entry} onFollow={onFollow} />
        </dd>
      </div>
    ))}
  </dl>
);
