import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { libraryRun, storyRun } from '../../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { agreement: [887_563_409], results: [754_155_097, 9_100_049], waits: [4] },
  violations: {
    'abd/never-back restarts lost-writes': (protocol) => libraryRun(protocol, 'disks-emptied'),
  },
  witnesses: {
    // The single writer loses its disk and reuses a timestamp.
    'abd/one-stamp-one-value': (protocol) =>
      storyRun(
        protocol,
        `# (ends 600 ms)
        with by-hand, writers one
        100 ms c1 put x=1 to n1
        200 ms crash n1, wipe n1, restart n1
        300 ms c2 put x=2 to n1`,
      ),
    'abd/somebody-can-be-served': (protocol) =>
      storyRun(
        mutantOf(protocol, 'recordAck', () => {}),
        '# (ends 3 s)\nwith by-hand, timeout 5 s\n0 ms c1 put x=1 to n1',
      ),
  },
  rareLines: [
    `# Duplicates during and after a write (ends 400 ms)
    with by-hand, attempts 6, timeout 30 ms, nodes 3
    0 ms cut n1>c1 c1>n2 c1>n3, c1 put x=1 to n1`,
  ],
};
