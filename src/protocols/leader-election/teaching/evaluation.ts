import {
  type Evaluation,
  exactFigures,
  type FactorLevel,
  type NamedSweep,
  serverLevels,
} from '../../../kit/internal.ts';

const suspicionAt = (node: string) => ({
  atMicros: 10_000,
  intervention: { kind: 'fireTimer', node, timer: 'suspicion' },
});
const leaderCrash = { atMicros: 5_000, intervention: { kind: 'kill', node: 'leader' } };
const ring = { 'parameters.algorithm': 'ring' };

const cases: readonly (FactorLevel & {
  readonly formula: string;
  readonly count: (n: number) => number;
})[] = [
  {
    label: 'bully, lowest starts',
    set: { script: [leaderCrash, suspicionAt('n1')] },
    formula: '(n−1)² + n−2 after the leader crashes',
    count: (n) => (n - 1) * (n - 1) + n - 2,
  },
  {
    label: 'ring, lowest starts',
    set: { ...ring, script: [suspicionAt('n1')] },
    formula: '3n−1',
    count: (n) => 3 * n - 1,
  },
  {
    label: 'ascending ring, all start',
    set: { ...ring, 'parameters.coldStart': true },
    formula: '2n−1, plus n to announce',
    count: (n) => 3 * n - 1,
  },
  {
    label: 'descending ring, all start',
    set: { ...ring, 'parameters.coldStart': true, 'parameters.ringOrder': 'descending' },
    formula: 'n(n+1)/2, plus n to announce',
    count: (n) => (n * (n + 1)) / 2 + n,
  },
];

const messages: NamedSweep = {
  id: 'election-messages',
  title: 'Messages per election',
  question: 'When does an election need a linear number of messages, and when a quadratic number?',
  scenario: `# One election (ends 450 ms)
on leader-election
with latency 10 ms`,
  vary: [
    { name: 'Case', levels: cases.map(({ label, set }) => ({ label, set })) },
    { name: 'Servers', levels: serverLevels([3, 5, 8, 12]) },
  ],
  trials: 1,
  measures: ['election-messages'],
  published: cases.flatMap(({ count, formula, label }) =>
    [5, 12].flatMap((n) =>
      exactFigures([label, `${n}`], `counted: ${formula}`, { 'election-messages': count(n) }),
    ),
  ),
};

/** The sweeps on elections. */
export const evaluation: Evaluation = { sweeps: [messages] };
