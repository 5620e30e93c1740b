import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

const twoWrites = `# (ends 2 s)
  with by-hand, resend 50 ms
  20 ms c1 put x=1 to n1, c1 put y=2 to n4`;

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { hastyWalks: [9_970_001] },
  witnesses: {
    'chain-reaction/propagation': (protocol) =>
      storyRun(
        mutantOf(protocol, 'propagate', () => {}),
        twoWrites,
      ),
    'chain-reaction/waits-end': (protocol) =>
      storyRun(
        mutantOf(protocol, 'depDone', () => {}),
        twoWrites,
      ),
  },
  rareLines: [
    `# A client changes data centre (ends 200 ms)
    with by-hand, dataCentres 2
    10 ms c1 put x=1 to n1, c1 get x to n3`,
    `# A key without a chain (ends 100 ms)
    with by-hand
    10 ms remove n1 n2 n3
    20 ms c1 get x to n4`,
  ],
};
