import { loadNarrator } from '../../narration/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { invariant } from '../../sim/scenario/errors.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

const propose = (value: string, to: string): Intervention => ({
  kind: 'operation',
  client: 'c1',
  to,
  operation: { kind: 'propose', value },
});

const deliver = (messages: string): readonly Intervention[] =>
  messages.split(' ').map((message) => ({ kind: 'deliverNow', message }));

/** An order of deliveries in which two halves of a Paxos cluster learn different values. */
export const SPLIT_PAXOS_DELIVERIES: Scenario = {
  protocol: 'paxos',
  seed: 1,
  nodes: 4,
  clients: [{}],
  untilMicros: seconds(1),
  changes: { 'enough-promises': '|promises| ≥ 2', 'enough-acceptances': '|acceptedBy[n, v]| ≥ 2' },
  script: [
    { kind: 'hold' } as const,
    propose('A', 'n3'),
    ...deliver('c1>n3#1 n3>n1#1 n1>n3#1 n3>n2#2 n2>n3#1 n3>c1#1'),
    propose('B', 'n4'),
    ...deliver('c1>n4#1 n4>n1#1 n1>n4#1 n4>n1#2 n4>n1#3'),
  ].map((intervention, index) => ({ atMicros: milliseconds(10 * index), intervention })),
};

/** Returns a script in which a changed Raft cluster is sent one write. */
export const changedRaftWriteScript = (changes: Readonly<Record<string, string>>): Scenario => ({
  protocol: 'raft',
  seed: 1,
  nodes: 3,
  clients: [{}],
  untilMicros: seconds(5),
  changes,
  script: [
    {
      atMicros: seconds(1),
      intervention: {
        kind: 'operation',
        client: 'c1',
        operation: { kind: 'put', key: 'x', value: '1' },
      },
    },
  ],
});

/** Starts a scenario, with its protocol's narrator loaded. */
export const startScript = async (scenario: Scenario): Promise<Run> => {
  const protocol = await loadProtocol(scenario.protocol);
  invariant(protocol, `There is no protocol ${scenario.protocol}.`);
  await loadNarrator(protocol);
  return Run.start(protocol, scenario);
};
