import type { Conformance } from '../../testing/conformance.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { drawnWalks: [47_784_896] },
  violations: {
    'aggregation/accuracy': (protocol) =>
      storyRun(protocol, '# Epochs are too short (ends 2 s)\nwith nodes 4, epochRounds 5'),
  },
};
