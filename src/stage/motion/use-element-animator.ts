import { type RefObject, useEffect, useRef } from 'react';
import { useContextSession } from '../../session/store.ts';
import { useDrawEachFrame } from '../use-stage.ts';
import { ElementAnimator } from './element-animator.ts';
import type { MotionTrack } from './track.ts';

/** Moves an element along a track for as long as the component is mounted. */
export const useElementAnimator = (
  element: RefObject<SVGElement | null>,
  track: MotionTrack,
): void => {
  const { bearing } = useContextSession().playback;
  const mover = useRef<ElementAnimator>(null);
  useDrawEachFrame((micros) => {
    if (element.current === null) return;
    mover.current ??= new ElementAnimator(element.current);
    mover.current.draw(track, micros, bearing());
  });
  useEffect(() => () => mover.current?.stop(), []);
};
