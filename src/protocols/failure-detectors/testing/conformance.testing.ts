import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

const runWith = (settings: string) => (protocol: Protocol) =>
  storyRun(protocol, `# (ends 6 s)\nwith ${settings}`);

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    placedWalks: [171_000_008, 171_000_011],
    editedRuns: [887_563_405],
    badNetworks: [887_563_404],
  },
  violations: {
    'failure-detectors/eventual-accuracy': runWith('nodes 10'),
    'failure-detectors/fixed-eventual-accuracy': runWith('nodes 3, suspectAfter 60 ms'),
    'failure-detectors/phi-eventual-accuracy': runWith(
      'nodes 3, latency 1 ms to 45 ms, threshold 1',
    ),
    'failure-detectors/gossip-eventual-accuracy': runWith('nodes 10'),
  },
  witnesses: {
    'failure-detectors/completeness': (protocol) =>
      storyRun(
        mutantOf(protocol, 'deadline', () => {}),
        '# Timeouts are ignored (ends 1.5 s)\nwith nodes 3\n0 ms crash n3',
      ),
  },
};
