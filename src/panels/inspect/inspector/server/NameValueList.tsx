import type { ReactNode } from 'react';
import styles from './NameValueList.module.css';

interface NameValueListProps {
  readonly facts: readonly {
    readonly name: string;
    readonly value: ReactNode;
  }[];
}

/** Names with their values, in two columns. */
export const NameValueList = ({ facts }: NameValueListProps) => (
  <dl className={styles['facts']}>
    {facts.map(({ name, value }) => (
      <div key={name} className={styles['fact']}>
        <dt className={styles['name']}>{name}</dt>
        <dd className={styles['value']} translate="no">
          {value}
        </dd>
      </div>
    ))}
  </dl>
);
