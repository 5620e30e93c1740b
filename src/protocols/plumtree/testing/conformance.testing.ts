import type { EventOf } from '../../../kit/internal.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import type { Types } from '../algorithm/peer.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    badNetworks: [887_563_406, 5_550_013],
    hastyWalks: [6640001],
    placedWalks: [61_159_123],
  },
  witnesses: {
    'plumtree/integrity': (protocol) =>
      storyRun(
        mutantOf<Types, EventOf<Types, 'gossip'>>(protocol, 'gossip', (_, event, original) =>
          original({ ...event, message: { ...event.message, value: 'corrupt' } }),
        ),
        '# Payloads are altered (ends 100 ms)\nwith nodes 4\n0 ms c1 broadcast a to n1',
      ),
  },
  rareLines: [
    `# The only announcer crashes (ends 500 ms)
    with nodes 4, latency 10 ms
    0 ms c1 broadcast a to n1
    100 ms crash n2, c1 broadcast b to n1
    150 ms crash n3`,
  ],
};
