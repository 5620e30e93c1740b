import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

const oneIncrement = `# (ends 2 s)
  with textbook, timeout 2 s
  0 ms c1 add likes 1 to n1`;

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { agreement: [565_992_395], holders: [315_355_607] },
  hasTypedObjects: true,
  // A key's value does not identify its writes once it mixes registers, counters and sets.
  checkableOperations: ['put', 'get'],
  witnesses: {
    'crdt/eventual-delivery': (protocol) =>
      storyRun(
        mutantOf(protocol, 'state', () => {}),
        oneIncrement,
      ),
    'crdt/available': (protocol) =>
      storyRun(
        mutantOf(protocol, 'request', () => {}),
        oneIncrement,
      ),
  },
  rareLines: [
    `# A refused decrement and a lost operation (ends 400 ms)
    with textbook, counterType grow, propagation operations
    0 ms cut n1>n2, c1 add likes -1 to n1, c1 add likes 1 to n1
    100 ms heal`,
  ],
};
