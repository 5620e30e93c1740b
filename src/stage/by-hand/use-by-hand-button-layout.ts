import { useEffect, useMemo, useRef } from 'react';
import { useSession } from '../../session/store.ts';
import type { MessageId } from '../../sim/data/identifiers.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import type { Box } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { useStageViewModel } from '../use-stage.ts';
import { type ByHandButtonLayout, layoutByHandButtons } from './button-layout.ts';
import type { MessageButtonPosition } from './candidate-places.ts';

/**
 * Returns the message and timer buttons of By hand mode. It remembers their positions, so that a waiting message does
 * not move after each click.
 */
export const useByHandButtonLayout = (
  layout: StageLayout,
  texts: readonly Box[],
  annotations: readonly Box[],
): ByHandButtonLayout => {
  const run = useSession((state) => state.run);
  const view = useStageViewModel((each) => each);
  const shown = useRef({
    points: layout.points,
    places: new Map<MessageId, MessageButtonPosition>(),
  });
  const picture = useMemo(() => {
    if (!run?.world.isByHand || view === null) return { marks: [], stopwatches: [] };
    const before = shown.current.points === layout.points ? shown.current.places : new Map();
    return layoutByHandButtons(run, view, layout, [...texts, ...annotations], before);
  }, [run, view, layout, texts, annotations]);
  useEffect(() => {
    const places = picture.marks.flatMap(({ members, place }) =>
      members.map(({ message }) => [messageIdOf(message), place] as const),
    );
    shown.current = { points: layout.points, places: new Map(places) };
  }, [layout, picture]);
  return picture;
};
