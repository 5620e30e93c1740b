import type { Conformance } from '../../testing/conformance.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    moments: [61_159_129],
    movedRuns: [47_784_897],
    drawnWalks: [851_619_302, 8_290_005, 8_290_039, 8_290_049],
  },
  witnesses: {
    'total-order-multicast/integrity': (protocol) =>
      storyRun(
        protocol,
        '# (ends 300 ms)\nwith textbook, nodes 2\n0 ms c1 deposit to n1\n15 ms duplicate n1>n2#1',
      ),
  },
};
