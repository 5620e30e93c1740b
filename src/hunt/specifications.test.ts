import { describe, expect, it } from 'vitest';
import { judgeRun } from '../check/run/judge-run.ts';
import { type Bug, gossipService, primaryService } from '../kit/testing/services.ts';
import { scenarioOf } from '../protocols/testing/scenario-runs.ts';
import { seconds } from '../sim/data/time.ts';
import type { SpecificationName } from '../sim/protocol/parts/clients.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import { Run } from '../sim/run/run.ts';
import { attempt, type HuntPlan } from './attempt.ts';
import { boundsFor } from './bounds.ts';
import { addCoverage } from './coverage.ts';
import { firstFind } from './testing/plans.ts';

const NAMES: readonly SpecificationName[] = ['register', 'set', 'counter', 'log', 'lock'];

const planOf = (protocol: Protocol): HuntPlan => {
  const scenario = scenarioOf(protocol, 'playground');
  const target = { kind: 'guaranteed', id: 'guaranteed' } as const;
  return { protocol, scenario, target, bounds: boundsFor(protocol, scenario) };
};

const playgroundVerdicts = (protocol: Protocol) => {
  const run = Run.start(protocol, scenarioOf(protocol, 'playground'));
  run.advanceTo(seconds(10));
  return judgeRun(run);
};

describe.each([
  ...NAMES.map((name) => [`${name} on a primary`, primaryService(name)] as const),
  ['set by gossip', gossipService('set')],
  ['counter by gossip', gossipService('counter')],
] as const)('a correct %s', (_, protocol) => {
  it('survives a search in which every check has evidence', () => {
    const plan = planOf(protocol);
    const attempts = Array.from({ length: 25 }, (_, seed) => attempt(plan, seed));
    expect(attempts.flatMap(({ found }) => found?.sighting ?? [])).toEqual([]);
    const { checked } = attempts.map(({ coverage }) => coverage).reduce(addCoverage);
    expect(Object.keys(checked).length).toBeGreaterThanOrEqual(3);
    for (const runs of Object.values(checked)) expect(runs).toBeGreaterThan(10);
  });
});

it.each<[SpecificationName, Bug, string]>([
  ...NAMES.flatMap((name): [SpecificationName, Bug, string][] => [
    [name, 'is silent', 'service/progress'],
    [name, 'refuses writes', 'service/progress'],
    [name, 'returns no value', 'service/valid-replies'],
  ]),
  ['register', 'only redirects', 'service/progress'],
  ['register', 'has no disk', 'linearizable'],
  ['log', 'repeats retries', 'linearizable'],
  ['lock', 'has no disk', 'service/linearizable-lock'],
  ['lock', 'is not replicated', 'service/linearizable-lock'],
  ['set', 'has no disk', 'service/reads-converge'],
  ['set', 'is not replicated', 'service/reads-converge'],
  ['set', 'fails but applies', 'service/nothing-invented'],
  ['counter', 'has no disk', 'service/reads-converge'],
  ['counter', 'is not replicated', 'service/reads-converge'],
  ['counter', 'repeats retries', 'service/nothing-invented'],
])('a search finds that a %s that %s violates %s', (name, bug, verdict) => {
  expect(firstFind(planOf(primaryService(name, bug)), 100).sighting.verdict).toBe(verdict);
});

it('finds that gossip without retransmission does not converge', () => {
  const { sighting } = firstFind(planOf(gossipService('set', 'sends once')), 100);
  expect(sighting.sentence).toMatch(/^c\d’s get x at n\d lacks \d+, which n\d acknowledged at /);
});

it.each([[['Hello, world']], [['a,b', 'a', 'b']]])(
  'keeps the elements %j of a set whole',
  (values) => {
    const sentencesOf = (protocol) => {
      const request = (operation) => ({ kind: 'operation', client: 'c1', to: 'n1', operation });
      const steps = [
        ...values.map((value) => request({ kind: 'insert', key: 'x', value })),
        { kind: 'kill', node: 'n1' },
        { kind: 'restart', node: 'n1' },
        request({ kind: 'get', key: 'x' }),
      ];
      const run = Run.start(protocol, {
        ...scenarioOf(protocol, 'playground'),
        workload: undefined,
        script: steps.map((intervention, index) => ({
          atMicros: seconds(10 * index),
          intervention,
        })),
      });
      run.advanceTo(seconds(10 * steps.length));
      return run.broken.map(({ violation }) => violation.sentence);
    };
    expect(sentencesOf(primaryService('set'))).toEqual([]);
    expect(sentencesOf(primaryService('set', 'has no disk')).join()).toContain(
      `lacks ${values[0]}, which`,
    );
  },
);

it('fails a silent server in the playground', () => {
  expect(playgroundVerdicts(primaryService('lock', 'is silent'))).toContainEqual(
    expect.objectContaining({ id: 'service/progress', status: 'violated', promised: true }),
  );
});

it('counts a success that arrives after its client has timed out', () => {
  const protocol = primaryService('register');
  const run = Run.start(protocol, {
    ...scenarioOf(protocol, 'playground'),
    clientSettings: { timeoutMicros: 5_000, attempts: 1 },
  });
  run.advanceTo(seconds(10));
  expect(run.operations.filter(({ outcome }) => outcome === 'ok')).toEqual([]);
  expect(run.examination('service/progress')).not.toBeNull();
  expect(run.broken).toEqual([]);
});

it('rejects an unknown specification', () => {
  expect(() => primaryService('queue' as SpecificationName)).toThrow(
    'there is no specification "queue". Use register, set, counter, log or lock.',
  );
});
