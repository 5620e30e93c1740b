import { type ReactNode, useState } from 'react';
import { SlideIn } from '../../../ui/SlideIn.tsx';
import styles from './AnimatedReveal.module.css';

/** Animates a panel that the user opens, but not one that is open from the start. */
export const AnimatedReveal = ({ children }: { readonly children: ReactNode }) => {
  const [isAnimated] = useState(() => navigator.userActivation?.hasBeenActive === true);
  return isAnimated ? <SlideIn className={styles['reveal']}>{children}</SlideIn> : children;
};
