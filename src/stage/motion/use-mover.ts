import { type RefObject, useEffect, useRef } from 'react';
import { useContextSession } from '../../session/store.ts';
import { useDrawing } from '../use-stage.ts';
import { Mover } from './mover.ts';
import type { Track } from './track.ts';

/** Moves an element along a track for as long as the component is mounted. */
export const useMover = (element: RefObject<SVGElement | null>, track: Track): void => {
  const { bearing } = useContextSession().playback;
  const mover = useRef<Mover>(null);
  useDrawing((micros) => {
    if (element.current === null) return;
    mover.current ??= new Mover(element.current);
    mover.current.draw(track, micros, bearing());
  });
  useEffect(() => () => mover.current?.stop(), []);
};
