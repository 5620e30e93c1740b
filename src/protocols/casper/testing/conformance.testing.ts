import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    safeguards: [70_445_160],
    badNetworks: [7_770_001],
    physics: [47_784_927],
    copies: [914_374_288],
    drawnWalks: [7_421_032, 8_290_040],
  },
  witnesses: {
    // No block is ever proposed, so nothing is even a candidate for finality.
    'casper/finalises': (protocol) =>
      storyRun(
        mutantOf(protocol, 'slot', (node) => node.setTimer('slot', 100_000)),
        '# (ends 3 s)\nwith textbook',
      ),
  },
};
