import { draw, pick, split, streamKey } from '../../../sim/data/random.ts';
import { WORLD_REGIONS, type WorldRegion } from '../../../sim/scenario/world-regions.ts';
import { isSoak } from '../../../sim/testing/soak.ts';
import { DESIGN_OPTIONS, modesOfDesign } from '../design-options.ts';
import type { DesignProtocol, LearnerDesign } from '../problem.ts';

/** Most servers stand near the users, where designs differ most. */
const REGIONS = [
  'virginia',
  'virginia',
  'virginia',
  'dublin',
  'dublin',
  'california',
  ...WORLD_REGIONS,
] as const;
const SIZES = [2, 3, 3, 3, 4, 4, 5, 5, 6, 7];

/** Draws a design of a protocol, with any of its offered modes. */
export const drawDesign = (protocol: DesignProtocol, seed: number): LearnerDesign => {
  const key = streamKey(seed, protocol);
  const random = (index: number): number => split(draw(key, 0), index);
  const servers = Array.from({ length: pick(random(0), SIZES) }, (_, index) =>
    pick(random(10 + index), REGIONS),
  );
  const modes = Object.fromEntries(
    DESIGN_OPTIONS[protocol].modes.map(({ name, values }, index) => [
      name,
      pick(random(20 + index), values.slice(0, Math.max(4, servers.length))).value,
    ]),
  );
  const fitted = modesOfDesign({ protocol, modes, servers }).map(({ name, value }) => [
    name,
    value,
  ]);
  return { protocol, modes: Object.fromEntries(fitted), servers };
};

/** Returns the seeds of a test's designs: fixed ones, or five times as many fresh ones in a soak. */
export const designSeeds = (count: number): readonly number[] =>
  Array.from(
    { length: isSoak ? 5 * count : count },
    (_, index) => Number(process.env['QUORATE_FIRST_SEED'] ?? 1) + index,
  );

/** Draws the regions of one or two groups of users. */
export const drawUsers = (seed: number): readonly WorldRegion[] => [
  ...new Set([0, 1].map((index) => pick(draw(streamKey(seed, 'users'), index), REGIONS))),
];
