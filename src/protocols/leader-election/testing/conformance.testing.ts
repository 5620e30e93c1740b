import type { Conformance } from '../../testing/conformance.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  sideProbe: { needsLeader: true },
  regressionSeeds: {
    safeguards: [70_445_162],
    badNetworks: [887_563_404, 7_770_016, 961_739_174],
    drawnWalks: [8_290_033],
  },
  rareLines: [
    `# The server that holds the only ID crashes (ends 700 ms)
with even, algorithm ring
10 ms  crash n5, fire suspicion of n1
25 ms  crash n2, drop candidate`,
  ],
};
