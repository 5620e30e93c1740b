import type { EventOf } from '../../../kit/internal.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import type { ChandraToueg } from '../algorithm/state.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { badNetworks: [887_563_405], copies: [277_769_386], drawnWalks: [914_374_279] },
  // Linearizability is unjudged for a history that mixes proposals with reads and writes.
  checkableOperations: ['put', 'get'],
  witnesses: {
    'chandra-toueg/integrity': (protocol) =>
      storyRun(
        mutantOf<ChandraToueg, EventOf<ChandraToueg, 'request'>>(
          protocol,
          'request',
          (_, event, submit) =>
            submit({
              ...event,
              message: { ...event.message, operation: { kind: 'propose', value: 'forged' } },
            }),
        ),
        '# (ends 300 ms)\nwith nodes 3\n0 ms  c1 propose x to n1',
      ),
  },
};
