import { useMemo } from 'react';
import type { Segment } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { ringGeometry } from '../topology/ring-geometry.ts';
import { useStageView } from '../use-stage.ts';
import { edgesOf } from './outline.ts';

/** Returns the lines that are strong enough to spoil a label: those of a hash ring. */
export const useStrokes = (layout: StageLayout): readonly Segment[] => {
  const ring = useStageView(({ topology }) => (topology?.kind === 'ring' ? topology : null));
  return useMemo(
    () => edgesOf((ring && ringGeometry(ring, layout)?.outline) ?? []),
    [ring, layout],
  );
};
