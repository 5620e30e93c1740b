import { useMemo } from 'react';
import { useSession } from '../../session/store.ts';
import { storyHighlightsAt } from '../../session/story/pointers.ts';
import { type Box, boxesAlong } from '../layout/geometry.ts';
import type { QuorumSurroundings } from '../quorums/place-quorums.ts';
import type { ViolationLabelSurroundings } from './harm-scene.ts';
import { useViolationMarkModule } from './use-violation-mark-module.ts';

const TAIL_CLEARANCE = 4;
const NONE: readonly Box[] = [];

/**
 * Places a violation's label and frames. While the run moves, the label avoids all the `reserved` room, so that it
 * stays still as the text around it changes.
 */
export const usePlacedViolationLabel = (
  { boundaries, layout, texts }: QuorumSurroundings,
  counts: readonly Box[],
  reserved: readonly Box[],
) => {
  const code = useViolationMarkModule();
  const harm = useSession((state) => state.harm);
  const isMoving = useSession(({ mode }) => mode !== 'paused');
  const isQuiet = useSession(
    (state) =>
      state.harm?.isStop === true &&
      state.selection?.kind !== 'message' &&
      !storyHighlightsAt(state).some(({ kind }) => kind === 'message'),
  );
  // Serialised, so that the label is placed again only when its surroundings change.
  const json = useSession((state) =>
    JSON.stringify(code?.violationLabelSurroundingsOf(state, layout) ?? null),
  );
  const [taken, yielding] = isMoving ? [reserved, NONE] : [texts, counts];
  return useMemo(() => {
    const scene = JSON.parse(json) as ViolationLabelSurroundings | null;
    if (code === null || harm === null || scene === null) return null;
    const placed = code.placeViolationLabel(harm, scene, {
      boundaries,
      texts: taken,
      counts: yielding,
      isMoving,
    });
    return {
      code,
      props: { ...placed, harm, isQuiet },
      covered: [placed.box, ...placed.tails.flatMap((tail) => boxesAlong(tail, TAIL_CLEARANCE))],
      readLines: scene.readLines,
      isQuiet,
    };
  }, [code, harm, json, boundaries, taken, yielding, isMoving, isQuiet]);
};
