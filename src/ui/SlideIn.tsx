import type { ReactNode } from 'react';
import styles from './SlideIn.module.css';

/** Slides a panel's content into place when it appears, unless the user prefers reduced motion. */
export const SlideIn = ({
  className = '',
  children,
}: {
  readonly className?: string | undefined;
  readonly children: ReactNode;
}) => <div className={`${className} ${styles['slide']}`}>{children}</div>;
