import type { Conformance } from '../../testing/conformance.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    longSessions: [113],
    agreement: [55_107],
    systemWalks: [324_263_245],
    drawnWalks: [8_290_021],
    hastyWalks: [2],
    identity: [55_165, 470_347_671, 781_685_231],
  },
  rareLines: [
    `# A read of R replicas times out and finds a stale copy (ends 500 ms)
    with nodes 3, latency 10 ms, readFrom justR, readRepair before, quorum strict
    0 ms cut n1<>n3, c1 put x=1 to n1
    100 ms c1 get x to n3`,
  ],
};
