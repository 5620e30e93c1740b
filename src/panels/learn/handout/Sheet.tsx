import type { ReactNode } from 'react';
import { ErrorBoundary } from '../../common/ErrorBoundary.tsx';
import { Problem } from '../course/Frame.tsx';
import styles from './Handout.module.css';

interface SheetProps {
  readonly number: number;
  readonly title: string;
  readonly opensPart?: true | undefined;
  readonly children: ReactNode;
}

/** One slide of a handout, under its number and title. */
export const Sheet = ({ children, number, opensPart, title }: SheetProps) => (
  <section className={styles['slide']} aria-label={`Slide ${number}`} data-part={opensPart}>
    <h2 dir="auto">
      <span className={styles['number']}>{number}</span> {title}
    </h2>
    <ErrorBoundary
      instead={(message) => <Problem text={`This slide cannot be drawn. ${message}`} />}
    >
      {children}
    </ErrorBoundary>
  </section>
);
