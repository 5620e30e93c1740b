import type { EventOf } from '../../../kit/internal.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { libraryRun } from '../../testing/scenario-runs.ts';
import { signed } from '../algorithm/certificates.ts';
import type { Pbft } from '../algorithm/replica.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    safeguards: [887_563_406],
    physics: [47_784_927],
    setups: [47_784_896],
    moments: [324_263_245],
    copies: [277_769_370, 277_769_376],
    drawnWalks: [851_619_303],
    quorums: [781_685_183],
    variables: [850_766_739],
  },
  witnesses: {
    'pbft/valid': (protocol) =>
      libraryRun(
        mutantOf<Pbft, EventOf<Pbft, 'request'>>(protocol, 'request', (_, event, original) => {
          const operation = { kind: 'put', key: 'x', value: 'invented' } as const;
          original({ ...event, message: { ...event.message, operation } });
        }),
        'normal-case',
      ),
    'pbft/unforgeable': (protocol) =>
      libraryRun(
        mutantOf<Pbft, EventOf<Pbft, 'prePrepare'>>(protocol, 'prePrepare', (node, { message }) => {
          const vote = signed('n1', { ...message.order.of, phase: 'prepare' } as const);
          node.broadcast({ type: 'prepare', vote });
        }),
        'normal-case',
      ),
  },
  rareLines: [
    `# A restart during a view change (ends 1 s)
    with nodes 4, latency 10 ms, timeout 100 ms
    0 ms   crash n1 n4, c1 put x=1 to n2
    400 ms crash n2, restart n2`,
    `# A checkpoint is rebuilt from the log (ends 300 ms)
    with by-hand, disks 0 ms, checkpointInterval 1
    0 ms   c1 put x=1 to n1
    35 ms  isolate n4
    100 ms heal, fire viewChangeTimeout of n4, crash n1, c2 put y=1 to n2, c3 put z=1 to n3
    120 ms fire viewChangeTimeout of n2`,
  ],
};
