import type { Conformance } from '../../testing/conformance.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { badNetworks: [7_770_007], drawnWalks: [8_290_049], holders: [591_946_227] },
  checkableOperations: ['put', 'get'],
  rareLines: [
    `# A replica drops the locks of a crashed coordinator (ends 1 s)
    with even
    100 ms c1 put x=1 to n1
    125 ms crash n1`,
    `# A replica loses its lock before the vote (ends 300 ms)
    with even
    100 ms c1 put x=1 to n1
    122 ms crash n2
    125 ms restart n2`,
  ],
};
