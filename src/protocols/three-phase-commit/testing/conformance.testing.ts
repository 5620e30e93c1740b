import { READ_OF_LOCKED_KEY, staleRead } from '../../families/commit/reads.testing.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { movedRuns: [591_946_202] },
  violations: {
    'three-phase-commit/coexistence cuts': (protocol) =>
      storyRun(
        protocol,
        `# A majority commits while a site is uncertain (ends 200 ms)
        with by-hand, termination majority
        20 ms c1 transaction b=1 c=1 to n1
        54 ms cut n1>n3`,
      ),
  },
  conditionalGuarantees: ['three-phase-commit/consistent-reads'],
  witnesses: {
    'three-phase-commit/consistent-reads': staleRead,
    'three-phase-commit/somebody-can-be-served': (protocol) =>
      storyRun(
        protocol,
        `# A restarted participant cannot reach the sites that decided (ends 3 s)
        with by-hand, answerTimeout 50 ms, decisionTimeout 100 ms
        20 ms c1 transaction b=1 c=1 to n1
        45 ms crash n2
        200 ms partition n2 | n1 n3 n4
        210 ms restart n2`,
      ),
  },
  rareLines: [
    READ_OF_LOCKED_KEY,
    `# A local commit, a locked key and a site that has not voted (ends 600 ms)
    with by-hand
    0 ms c2 transaction d=1 to n4
    20 ms c1 transaction b=1 c=1 to n1
    31 ms drop n1>n3#1
    45 ms crash n1
    100 ms c2 transaction b=2 to n2`,
  ],
};
