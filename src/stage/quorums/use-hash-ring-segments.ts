import { useMemo } from 'react';
import type { Segment } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { ringGeometry } from '../topology/ring-geometry.ts';
import { useStageViewModel } from '../use-stage.ts';
import { polygonEdgesOf } from './outline.ts';

/**
 * Returns the segments of the hash ring, if there is one. That line is prominent enough to make a label on top of it
 * hard to read.
 */
export const useHashRingSegments = (layout: StageLayout): readonly Segment[] => {
  const ring = useStageViewModel(({ topology }) => (topology?.kind === 'ring' ? topology : null));
  return useMemo(
    () => polygonEdgesOf((ring && ringGeometry(ring, layout)?.outline) ?? []),
    [ring, layout],
  );
};
