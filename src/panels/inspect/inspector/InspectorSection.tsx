import { type ReactNode, useId } from 'react';
import styles from './InspectorSection.module.css';

interface InspectorSectionProps {
  readonly title: string;
  /** A summary shown beside the heading. */
  readonly aside?: ReactNode;
  readonly children: ReactNode;
}

/** A titled section of the inspector. */
export const InspectorSection = ({ title, aside, children }: InspectorSectionProps) => {
  const id = useId();
  return (
    <section className={styles['section']} aria-labelledby={id}>
      <header className={styles['header']}>
        <h3 id={id} className={styles['title']}>
          {title}
        </h3>
        {aside !== undefined && <div className={styles['aside']}>{aside}</div>}
      </header>
      {children}
    </section>
  );
};
