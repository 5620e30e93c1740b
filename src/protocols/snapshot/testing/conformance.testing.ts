import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  // The same partition is made twice.
  regressionSeeds: { hastyWalks: [615_703_314], remedies: [961_739_176] },
  sideProbe: { notes: ['completed'] },
  witnesses: {
    'snapshot/terminates': (protocol) =>
      storyRun(
        mutantOf(protocol, 'report', () => {}),
        '# (ends 3 s)\nwith textbook\n0 ms c1 snapshot to n1\n2.5 s c2 transfer n1=5 to n2',
      ),
  },
  rareLines: ['# (ends 300 ms)\nwith textbook\n0 ms c1 snapshot to n1, c2 snapshot to n1'],
};
