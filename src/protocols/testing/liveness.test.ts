import { expect, it } from 'vitest';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { loadProtocol } from '../index.ts';

/** Returns the violation reported by a protocol's liveness property, or null if it holds. */
const saidOf = async (
  scenario: Pick<Scenario, 'protocol' | 'nodes'> & Partial<Scenario>,
): Promise<string | null> => {
  const protocol = await loadProtocol(scenario.protocol);
  if (protocol === null) throw new Error(`There is no ${scenario.protocol}.`);
  const whole = { seed: 7, clients: [], script: [], untilMicros: seconds(6), ...scenario };
  const run = Run.start(protocol, whole);
  run.advanceTo(whole.untilMicros);
  const id = `${scenario.protocol}/somebody-can-be-served`;
  return run.broken.find(({ monitor }) => monitor.id === id)?.violation.sentence ?? null;
};

const at = (millis: number, ...interventions: readonly Intervention[]) =>
  interventions.map((intervention) => ({ atMicros: milliseconds(millis), intervention }));

const cutBetween = (a: string, b: string): readonly Intervention[] => [
  { kind: 'cut', from: a, to: b },
  { kind: 'cut', from: b, to: a },
];

it('Raft: no leader is elected if the only server that reaches all others has an old log', async () => {
  const script = [
    ...at(20, { kind: 'fireTimer', node: 'n1', timer: 'electionTimeout' }),
    ...at(150, { kind: 'partition', groups: [['n3']] }),
    ...at(160, {
      kind: 'operation',
      client: 'c1',
      operation: { kind: 'put', key: 'x', value: '1' },
      to: 'n1',
    }),
    ...at(230, { kind: 'kill', node: 'n1' }, { kind: 'heal' }),
    ...at(230, ...cutBetween('n2', 'n4'), ...cutBetween('n2', 'n5'), ...cutBetween('n4', 'n5')),
  ];
  const parameters = { noOpOnElection: false };
  expect(await saidOf({ protocol: 'raft', nodes: 5, clients: [{}], parameters, script })).toBe(
    'No server has been able to serve requests for 3 s, although n3 reaches a majority of 5 servers. The guarantee does not apply during a partial partition: leader election is not guaranteed to overcome one.',
  );
});

it('Raft: no leader is elected if all timeouts are equal', async () => {
  const rulesOff = ['raft/randomised-timeouts'];
  const network = { latencyMicros: [10_000, 10_000] } as const;
  const diskMicros = [1_000, 1_000] as const;
  const equal = { protocol: 'raft', nodes: 3, network, diskMicros };
  expect(await saidOf({ ...equal, rulesOff })).toMatch(
    /^No server has been able to serve requests for 3 s, although n1,/,
  );
  expect(await saidOf(equal)).toBeNull();
});

it('Raft: in a ring, where each server reaches a majority, they keep deposing each other', async () => {
  const ring = [
    ['n1', 'n3'],
    ['n1', 'n4'],
    ['n2', 'n4'],
    ['n2', 'n5'],
    ['n3', 'n5'],
  ] as const;
  const script = at(0, ...ring.flatMap(([a, b]) => cutBetween(a, b)));
  const parameters = {
    electionTimeoutMinimum: milliseconds(150),
    electionTimeoutMaximum: milliseconds(160),
  };
  const close = { protocol: 'raft', nodes: 5, parameters, untilMicros: seconds(20) };
  expect(await saidOf({ ...close, script })).toMatch(
    /^No server has been able to serve requests for 1.6 s, although n1,/,
  );
  expect(await saidOf(close)).toBeNull();
});

it('Raft: a network that is unusable from the start violates no guarantee', async () => {
  const loss = { network: { loss: 0.9 } };
  const latency = { network: { latencyMicros: [seconds(1), seconds(2)] as const } };
  expect(await saidOf({ protocol: 'raft', nodes: 3, ...loss })).toBeNull();
  expect(await saidOf({ protocol: 'raft', nodes: 3, ...latency })).toBeNull();
});

it('Paxos: two proposers without backoff pre-empt each other forever', async () => {
  const paxos = await loadProtocol('paxos');
  const duel = paxos?.scenarios.find(({ id }) => id === 'duel-for-ever')?.scenario;
  if (duel === undefined) throw new Error('Paxos has lost its duel.');
  const longer = { ...duel, untilMicros: seconds(10) };
  expect(await saidOf(longer)).toMatch(/^n[12] has waited for a value to be chosen for /);
  expect(await saidOf({ ...longer, rulesOff: [] })).toBeNull();
});

it('primary/backup: no primary is elected if backups are connected only through a lagging one', async () => {
  const put = (value: string): Intervention => ({
    kind: 'operation',
    client: 'c1',
    operation: { kind: 'put', key: 'x', value },
    to: 'n1',
  });
  const script = [
    ...at(150, { kind: 'partition', groups: [['n3']] }),
    ...at(160, put('1')),
    ...at(230, { kind: 'kill', node: 'n1' }, { kind: 'heal' }),
    ...at(230, ...cutBetween('n2', 'n4'), ...cutBetween('n2', 'n5'), ...cutBetween('n4', 'n5')),
  ];
  expect(await saidOf({ protocol: 'primary-backup', nodes: 5, clients: [{}], script })).toBe(
    'No server has been able to serve requests for 4 s, although n3 reaches a majority of 5 servers. The guarantee does not apply during a partial partition: leader election is not guaranteed to overcome one.',
  );
});

it('two-phase commit: a participant in doubt is released once its coordinator is back', async () => {
  const transaction: Intervention = {
    kind: 'operation',
    client: 'c1',
    operation: {
      kind: 'transaction',
      writes: [
        { key: 'a', value: '1' },
        { key: 'b', value: '1' },
      ],
    },
    to: 'n1',
  };
  const script = [
    ...at(10, transaction),
    ...at(45, { kind: 'kill', node: 'n1' }),
    ...at(3_000, { kind: 'restart', node: 'n1' }),
  ];
  expect(
    await saidOf({ protocol: 'two-phase-commit', nodes: 3, clients: [{}], script }),
  ).toBeNull();
});
