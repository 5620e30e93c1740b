import type { Conformance } from '../../testing/conformance.ts';

/** Adjustments to the shared protocol tests. There are no clients to serve. */
export const conformance: Conformance = {
  answersWithoutProgress: true,
  regressionSeeds: {
    badLinks: [61_159_124],
    badNetworks: [887_563_406, 887_563_412],
    placedWalks: [615_703_314],
  },
};
