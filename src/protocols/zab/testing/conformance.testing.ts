import type { Conformance } from '../../testing/conformance.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { badNetworks: [5_550_011, 5_550_004] },
  // The lost-write checker cannot judge histories that mix all of Zab's operations.
  checkableOperations: ['put', 'get'],
  witnesses: {
    'zab/liveness': (protocol) =>
      storyRun(
        protocol,
        `# The best candidate reaches no quorum (ends 4 s)
with small, nodes 5
0 ms  isolate n5 from n2 n3 n4`,
      ),
  },
  rareLines: [
    `# NEWEPOCH arrives after a later promise (ends 600 ms)
with scripted
45 ms   delay newEpoch from n3 to n1 by 490 ms
220 ms  pause n3, campaign n1, campaign n2
500 ms  crash n2, campaign n1, resume n3`,
  ],
};
