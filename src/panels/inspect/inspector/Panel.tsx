import type { ReactNode } from 'react';
import { Prose } from '../../common/Prose.tsx';
import styles from './Panel.module.css';

interface PanelProps {
  readonly title: string;
  /** A status phrase that follows the title. */
  readonly about?: ReactNode;
  readonly children: ReactNode;
}

/** The heading and layout shared by the inspector's views. */
export const Panel = ({ title, about, children }: PanelProps) => (
  <section className={styles['panel']} aria-label={`Details: ${title}`}>
    <header className={styles['header']}>
      <h2 className={styles['title']}>
        <Prose text={title} />
      </h2>
      {about !== undefined && (
        <p className={styles['about']}>
          {typeof about === 'string' ? <Prose text={about} /> : about}
        </p>
      )}
    </header>
    {children}
  </section>
);

/** A row of buttons. */
export const Actions = ({
  label,
  children,
}: {
  readonly label: string;
  readonly children: ReactNode;
}) => (
  <div className={styles['actions']} role="group" aria-label={label}>
    {children}
  </div>
);
