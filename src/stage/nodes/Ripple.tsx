import { domMin, LazyMotion, m } from 'framer-motion';
import { useReducedMotion } from '../../ui/use-reduced-motion.ts';

/** An outline that grows from the given box and fades, once, when it is mounted. */
export const Ripple = (box: Readonly<Record<'x' | 'y' | 'width' | 'height' | 'rx', number>>) =>
  useReducedMotion() ? null : (
    <LazyMotion features={domMin}>
      <m.g
        data-ripple=""
        pointerEvents="none"
        initial={{ scale: 1, opacity: 0.9 }}
        animate={{ scale: 1.7, opacity: 0 }}
        transition={{ duration: 0.6, ease: 'easeOut' }}
      >
        <rect {...box} style={{ fill: 'none', stroke: 'currentColor', strokeWidth: 3 }} />
      </m.g>
    </LazyMotion>
  );
