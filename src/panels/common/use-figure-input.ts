import { useEffect, useReducer } from 'react';
import { figureInput } from '../../kit/figures/input.ts';
import { eventDispatcherOf, isSeekingFar } from '../../session/history/run-reader.ts';
import type { FigureInput } from '../../sim/protocol/parts/presentation.ts';
import type { Run } from '../../sim/run/run.ts';

const EVENTS_PER_FRAME = 5_000;

/** Returns the input for figures, with cached observers that catch up over several frames after a long seek. */
export const useFigureInput = (run: Run, settings: FigureInput['settings']): FigureInput => {
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  let isBehind = false;
  useEffect(() => {
    if (!isBehind) return;
    const frame = requestAnimationFrame(() => renderAgain());
    return () => cancelAnimationFrame(frame);
  });
  return {
    ...figureInput(run, settings),
    observe: (create) => {
      if (isSeekingFar(run)) return null;
      const observer = eventDispatcherOf(run).observe(create, 0, EVENTS_PER_FRAME);
      isBehind ||= observer === null;
      return observer;
    },
  };
};
