import type { EventOf } from '../../../kit/internal.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { ABSTAIN, type Randomised } from '../algorithm/state.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    badNetworks: [5_550_055],
    drawnWalks: [8_290_046],
    hastyWalks: [9_970_002],
    must: [754_155_098],
  },
  witnesses: {
    // Every server but n1 mistakes the proposals that it receives for abstentions.
    'randomised-consensus/one-more-round': (protocol) =>
      storyRun(
        mutantOf<Randomised, EventOf<Randomised, 'proposal'>>(
          protocol,
          'proposal',
          ({ id }, event, receive) =>
            receive(
              id === 'n1' ? event : { ...event, message: { ...event.message, value: ABSTAIN } },
            ),
        ),
        '# (ends 200 ms)\nwith nodes 3, latency 10 ms, inputs ones',
      ),
  },
  rareLines: [
    `# A proposal after the start (ends 200 ms)
50 ms c1 propose 1 to n1`,
    `# A server adopts a bit in Bracha’s algorithm (ends 600 ms)
with seed 27, nodes 4, algorithm bracha, disks 0 ms, latency 1 ms to 40 ms, reordering 0.3`,
  ],
};
