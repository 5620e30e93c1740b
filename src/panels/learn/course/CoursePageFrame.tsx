import { type ReactNode, useEffect } from 'react';
import { focusHeading } from '../../../ui/focus-heading.ts';
import { Status } from '../../../ui/Status.tsx';
import type { AsyncActionState } from '../../common/use-async.ts';
import { TopBar } from '../../shell/top-bar/TopBar.tsx';
import styles from './Frame.module.css';

interface CoursePageFrameProps {
  readonly title: string;
  /** The page of the manual that Help opens. */
  readonly help: string;
  /** The row of links below the top bar. */
  readonly navigation?: ReactNode;
  /** The page's buttons in the top bar. */
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}

/** The header and scrolling body of every course page. */
export const CoursePageFrame = ({
  title,
  help,
  navigation,
  actions,
  children,
}: CoursePageFrameProps) => {
  useEffect(() => {
    document.title = `${title} · Quorate`;
    // A page that loads its content gets its heading only when its title changes. If the focus is still waiting on
    // `main`, it moves to that heading now.
    const main = document.querySelector('main');
    if (main === document.activeElement) focusHeading(main);
  }, [title]);
  return (
    <div className={styles['page']}>
      <div>
        <TopBar helpPage={help} actions={actions} />
        {navigation}
      </div>
      <main ref={focusHeading} tabIndex={-1} data-document>
        <div className={styles['content']}>{children}</div>
      </main>
    </div>
  );
};

/** A titled box. */
export const Card = ({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ReactNode;
}) => (
  <section className={styles['card']} aria-label={title}>
    <h2>{title}</h2>
    {children}
  </section>
);

/** An error or a warning, if there is one. */
export const ProblemMessage = ({ text }: { readonly text: string | null | undefined }) =>
  text ? (
    <p role="alert" className={styles['problem']}>
      {text}
    </p>
  ) : null;

/** The outcome of the last action. */
export const ActionStatus = ({ status, error }: AsyncActionState) => (
  <>
    <Status className={status === '' ? 'unseen' : styles['note']}>{status}</Status>
    <ProblemMessage text={error} />
  </>
);
