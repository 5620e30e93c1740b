import type { EventOf } from '../../../kit/internal.ts';
import { type Conformance, ruleStory, withEmptyDisks } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { runOf, scenarioOf, storyRun } from '../../testing/scenario-runs.ts';
import type { Paxos } from '../algorithm/state.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { drawnWalks: [3_310_007, 850_766_731], must: [2] },
  violations: {
    'paxos/chosen-for-good restarts lost-writes': (protocol) =>
      runOf(protocol, withEmptyDisks(ruleStory(protocol, 'paxos/remember-number'))),
    'paxos/value-chosen cuts': (protocol) =>
      storyRun(
        protocol,
        `# Nobody has a majority (ends 1 s)
with nodes 3, clients 1
0 ms    part n1 | n2 | n3
10 ms   c1 propose x to n1`,
      ),
  },
  witnesses: {
    'paxos/validity': (protocol) =>
      runOf(
        mutantOf<Paxos, EventOf<Paxos, 'accept'>>(protocol, 'accept', (_, event, accept) =>
          accept({ ...event, message: { ...event.message, value: 'forged' } }),
        ),
        scenarioOf(protocol, 'one-proposer'),
      ),
    // The proposer never retries after its first messages are lost.
    'paxos/somebody-can-be-served': (protocol) =>
      storyRun(
        mutantOf(protocol, 'retryDue', () => {}),
        `# (ends 3 s)
with nodes 3, backOffMaximum 40 ms, attempts 1
0 ms   cut n1>n2 n1>n3, c1 propose x to n1
50 ms  heal
2.9 s  c2 propose y to n1`,
      ),
  },
  rareLines: [
    `# A duplicated promise (ends 100 ms)
with apart
0 ms   cut n1>n4 n1>n5
5 ms   c1 propose x to n1
30 ms  duplicate n3>n1#1`,
    `# An acceptor accepts a ballot that it has not promised (ends 150 ms)
with apart
0 ms   cut n2>n5
5 ms   c2 propose y to n2
30 ms  heal
60 ms  c1 propose x to n1`,
    `# A request to an acceptor, and one to a busy proposer (ends 100 ms)
with apart
0 ms  c1 propose x to n3, c2 propose y to n1, c3 propose z to n1`,
  ],
};
