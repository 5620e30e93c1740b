import { useMemo } from 'react';
import { usePageLayout } from '../../session/page/layout.ts';
import { useContextSession, useSession } from '../../session/store.ts';
import { useIsQuestionOpen } from '../../session/story/use-is-question-open.ts';
import { frameStage, type StageFrame } from '../layout/arrange-stage.ts';
import type { Size } from '../layout/geometry.ts';
import { withGridPositions } from '../layout/grid-positions.ts';
import type { RegionCode } from '../regions/region-code.ts';
import type { RegionMarks } from '../regions/region-marks.ts';
import { type Cast, isInCompare, NO_POSITIONS, useGridColumns } from './use-cast.ts';

/** Returns the stage's scale and size. Neither dragging a node nor adding a client changes them. */
export const useStageFrame = (
  pixels: Size,
  hasOverlay: boolean,
  { homes, planned }: Pick<Cast, 'homes' | 'planned'>,
  isPlaced: boolean,
): StageFrame => {
  const isPresenting = usePageLayout((state) => state.isPresenting);
  const isCompared = isInCompare();
  const session = useContextSession();
  const loadCount = useSession((state) => state.loadCount);
  const columns = useGridColumns();
  return useMemo(() => {
    void loadCount;
    const given = session.store.getState().run?.scenario.positions ?? NO_POSITIONS;
    const positions = withGridPositions(given, planned.servers, columns);
    return frameStage(
      pixels,
      { planned, homes, positions },
      { hasOverlay, isPresenting, isCompared, isPlaced },
    );
  }, [
    pixels,
    hasOverlay,
    planned,
    homes,
    isPresenting,
    isCompared,
    isPlaced,
    loadCount,
    session,
    columns,
  ]);
};

/** Returns the regions' boxes and their text, if the cluster has geographic regions and is not drawn as a ring. */
export const useRegionBoxes = (
  cast: Pick<Cast, 'clients' | 'cuts' | 'parts' | 'planned' | 'positions' | 'regions' | 'seated'>,
  ringFrame: StageFrame,
  regionCode?: RegionCode,
) => {
  const { clients, cuts, parts, planned, positions, regions, seated } = cast;
  const camera = useSession((state) => state.camera);
  const hasPositions = Object.keys(positions).length > 0;
  const boxPlan = useMemo(
    () =>
      hasPositions
        ? null
        : regionCode?.planBoxes({ servers: seated, clients }, planned.clients, regions, ringFrame),
    [hasPositions, regionCode, seated, clients, planned, regions, ringFrame],
  );
  const boxes = useMemo(
    () => boxPlan && regionCode?.cutBoxes(boxPlan, parts, cuts, camera),
    [regionCode, boxPlan, parts, cuts, camera],
  );
  const isAsking = useIsQuestionOpen();
  const marksJson = useSession((state) =>
    JSON.stringify((boxes && regionCode?.markRegions(state, boxes.regions, isAsking)) ?? null),
  );
  const regionMarks = useMemo(() => JSON.parse(marksJson) as RegionMarks | null, [marksJson]);
  return { boxes, regionMarks };
};

/** The regions' boxes, if the cluster has any. */
export type Boxes = ReturnType<typeof useRegionBoxes>['boxes'];
