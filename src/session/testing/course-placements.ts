import { PROBLEMS } from '../../course/design/problems.ts';
import { loadSlideRun } from '../../course/lecture/figures/slide-run.ts';
import lecture from '../../course/lecture/texts/choosing-a-design.txt?raw';
import { regionPlacementOf } from '../../narration/setup.ts';
import type { RegionPlacement } from '../../sim/scenario/world-regions.ts';

/** Loads the placement of each run in the lecture Choosing a design. */
export const loadLecturePlacements = (): Promise<RegionPlacement[]> =>
  Promise.all(
    (lecture.match(/(?<=^- )[\w-]+\/(free-play|s\/)\S+/gm) ?? []).map(async (link) =>
      regionPlacementOf((await loadSlideRun(link)).scenario),
    ),
  );

/** Lists the placements of each design problem's first design and solutions. */
export const listDesignPlacements = (): readonly RegionPlacement[] =>
  PROBLEMS.flatMap(({ solutions, start, users }) =>
    [start, ...solutions.map(({ design }) => design)].map(({ servers }) =>
      Object.fromEntries([
        ...servers.map((region, index) => [`n${index + 1}`, region] as const),
        ...users.map((region, index) => [`c${index + 1}`, region] as const),
      ]),
    ),
  );
