import type { Conformance } from '../../testing/conformance.ts';

/** Adjustments to the shared protocol tests. `notify` succeeds even where no lock can be granted. */
export const conformance: Conformance = {
  sideProbe: { notes: ['enter'] },
  regressionSeeds: {
    placedWalks: [14_410_006],
    movedRuns: [47_784_896],
    drawnWalks: [7_420_010],
    settledFates: [315_355_593],
  },
  answersWithoutProgress: true,
};
