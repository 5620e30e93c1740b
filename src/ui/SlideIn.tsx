import { domMin, LazyMotion, m } from 'framer-motion';
import type { ReactNode } from 'react';
import { useReducedMotion } from './use-reduced-motion.ts';

/** The timing of discrete changes; the same as `--calm` and `--ease`. */
export const TRANSITION = { duration: 0.24, ease: [0.2, 0, 0.1, 1] } as const;

/** Slides a panel's content into place when it appears, unless the user prefers reduced motion. */
export const SlideIn = ({
  className,
  children,
}: {
  readonly className?: string | undefined;
  readonly children: ReactNode;
}) => (
  <LazyMotion features={domMin}>
    <m.div
      className={className}
      initial={useReducedMotion() ? false : { y: -8 }}
      animate={{ y: 0 }}
      transition={TRANSITION}
    >
      {children}
    </m.div>
  </LazyMotion>
);
