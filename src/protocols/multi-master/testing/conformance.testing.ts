import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { variables: [887_563_458], guarantees: [770_158], hastyWalks: [9] },
  witnesses: {
    'multi-master/somebody-can-be-served': (protocol) =>
      storyRun(
        mutantOf(protocol, 'request', () => {}),
        '# (ends 1 s)\nwith by-hand, timeout 2 s\n0 ms c1 put x=1 to n1',
      ),
  },
  rareLines: ['# A write at a read replica (ends 100 ms)\nwith by-hand\n0 ms c1 put x=1 to n3'],
};
