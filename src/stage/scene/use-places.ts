import { useEffect, useMemo } from 'react';
import { useOwnSession, useSession } from '../../session/store.ts';
import { arrangeStage, type StageFrame } from '../layout/arrange-stage.ts';
import { layoutStage, MAX_PHONE_PIXELS, type StageLayout } from '../layout/layout.ts';
import type { Splitter } from '../sides/splitter.ts';
import type { Cast } from './use-cast.ts';
import type { Boxes } from './use-frame.ts';
import { useZoneFunctions } from './use-zone-functions.ts';

/** Returns the function that lays out a partition, and prepares those that a menu offers. Null if the servers keep their places. */
const useSplitter = (
  { freedom, homes, planned }: Pick<Cast, 'freedom' | 'homes' | 'planned'>,
  unsplit: StageLayout,
  overlays: StageFrame['overlays'],
): Splitter | null => {
  const session = useOwnSession();
  const zoneFunctions = useZoneFunctions();
  const splitter = useMemo(
    () =>
      zoneFunctions === null || freedom === 'none' || unsplit.isBoxed
        ? null
        : zoneFunctions.createSplitter({
            whole: unsplit,
            planned: planned.clients,
            freedom: freedom ?? 'any',
            homes,
            covered: overlays,
          }),
    [zoneFunctions, freedom, unsplit, planned, homes, overlays],
  );
  useEffect(
    () => (splitter ? zoneFunctions?.prepareSplits(session, splitter) : undefined),
    [session, splitter, zoneFunctions],
  );
  return splitter;
};

/** Returns the sides of the present partition, and the layout that has them. */
const useSplit = (
  { cuts, members, parts, positions }: Pick<Cast, 'cuts' | 'members' | 'parts' | 'positions'>,
  unsplit: StageLayout,
  splitter: Splitter | null,
  covered: StageFrame['covered'],
) => {
  const session = useOwnSession();
  const zoneFunctions = useZoneFunctions();
  // A phone has no room for a boundary between servers that stay on their ring.
  const firstCuts = useSession(
    (state) => !unsplit.isOnPhone && zoneFunctions?.firstRunCutsOf(state),
  );
  return useMemo(() => {
    const { run } = session.store.getState();
    const kept =
      firstCuts &&
      splitter &&
      run &&
      zoneFunctions?.placesWithCuts(splitter, run, members, firstCuts);
    // If both runs have a partition, it is drawn as usual.
    const isKept = firstCuts && !(kept && parts.length > 1);
    const sides = (!isKept && splitter?.(members, cuts, parts)) || null;
    const placed =
      (unsplit.isBoxed ? unsplit : sides?.layout) ||
      kept ||
      zoneFunctions?.gatherClients(unsplit, parts, Object.keys(positions), covered);
    return [sides, placed ?? unsplit] as const;
  }, [
    session,
    firstCuts,
    splitter,
    members,
    cuts,
    zoneFunctions,
    unsplit,
    parts,
    positions,
    covered,
  ]);
};

/** Returns where the nodes stand, before the camera and any drag. */
export const usePlaces = (cast: Cast, ringFrame: StageFrame, boxes: Boxes) => {
  const { clients, homes, planned, positions } = cast;
  const frame = boxes?.frame ?? ringFrame;
  const { covered, overlays, size } = frame;
  const camera = useSession((state) => state.camera);
  const zoneFunctions = useZoneFunctions();
  const plan = useMemo(
    () => arrangeStage({ planned, clients, homes, positions }, ringFrame),
    [planned, clients, homes, positions, ringFrame],
  );
  const unsplit = useMemo(
    () =>
      boxes?.layout ?? {
        ...layoutStage(plan, positions, covered),
        isOnPhone: window.innerWidth <= MAX_PHONE_PIXELS,
      },
    [boxes, plan, positions, covered],
  );
  const [split, whole] = useSplit(cast, unsplit, useSplitter(cast, unsplit, overlays), covered);
  const areas = useMemo(
    () => split && zoneFunctions?.zoomAreas(split.areas, size, camera),
    [zoneFunctions, split, size, camera],
  );
  return { areas, boxes, frame, plan, split, unsplit, whole };
};

/** Where the nodes stand. */
export type Places = ReturnType<typeof usePlaces>;
