import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { hastyWalks: [887_563_410] },
  sideProbe: { notes: ['receive'] },
  storesNoWrites: true,
  answersWithoutProgress: true,
  witnesses: {
    'two-generals/somebody-can-be-served': (protocol) =>
      storyRun(
        mutantOf(protocol, 'dawn', () => {}),
        `# The generals sleep through dawn (ends 3 s)
        with by-hand, dawn 50 ms
        20 ms c1 put order=attack
        2 s c1 get order`,
      ),
  },
};
