import type { EventOf } from '../../../kit/internal.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import type { GeneralizedPaxos } from '../algorithm/state.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    badNetworks: [887_563_420],
    movedRuns: [47_784_895],
    settledFates: [315_355_608],
  },
  witnesses: {
    'generalized-paxos/checkpoint-agreement': (protocol) =>
      storyRun(
        protocol,
        `# (ends 100 ms)
with nodes 4, latency 10 ms, disks 0 ms, checkpointInterval 2
without generalized-paxos/order-conflicts
0 ms  link c1>n3 c1>n4 c2>n1 c2>n2 latency 12 ms, c1 put x=1, c2 put x=2`,
      ),
    'generalized-paxos/nontriviality': (protocol) =>
      storyRun(
        mutantOf<GeneralizedPaxos, EventOf<GeneralizedPaxos, 'request'>>(
          protocol,
          'request',
          (_, event, vote) =>
            vote({
              ...event,
              message: { ...event.message, operation: { kind: 'put', key: 'x', value: 'forged' } },
            }),
        ),
        '# (ends 200 ms)\n0 ms  c1 put x=1',
      ),
    // No server falls back to a classic ballot.
    'generalized-paxos/progress': (protocol) =>
      storyRun(
        mutantOf(protocol, 'ballotTimeout', () => {}),
        `# (ends 4.7 s)
with nodes 5, latency 5 ms
0 ms   crash n4 n5, c1 put x=1
4.5 s  c2 put y=2`,
      ),
  },
};
