import { AnimatePresence, domMin, LazyMotion, m } from 'framer-motion';
import type { ReactNode } from 'react';
import { useUnitsPerPixel } from '../ui/svg-translate.ts';
import type { MotionElements } from './ShapeView.tsx';

interface MovingShapesProps {
  readonly draw: (motion?: MotionElements) => ReactNode;
}

/** Animates shapes as they appear, move and disappear. */
export const MovingShapes = ({ draw }: MovingShapesProps) => (
  <LazyMotion features={domMin}>
    <AnimatePresence key={useUnitsPerPixel()} initial={false} presenceAffectsLayout={false}>
      {draw(m)}
    </AnimatePresence>
  </LazyMotion>
);
