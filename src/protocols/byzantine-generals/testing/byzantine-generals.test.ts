import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { milliseconds } from '../../../sim/data/time.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { generalsNode } from '../algorithm/byzantine-generals.ts';
import { byzantineGenerals } from '../index.ts';

interface Setting {
  readonly nodes: number;
  readonly m: number;
  readonly messages?: 'oral' | 'signed';
  readonly tie?: 'retreat' | 'obey';
  /** Each traitor's behaviour and optional targets: `liar n2 n3`. */
  readonly traitors?: Readonly<Record<string, string>>;
  readonly seed?: number;
}

/** Runs one order to attack to completion. */
const battle = ({ nodes, seed = 1, traitors = {}, ...parameters }: Setting): Run => {
  const scenario: Scenario = {
    protocol: 'byzantine-generals',
    seed,
    nodes,
    parameters,
    clients: [{}],
    untilMicros: milliseconds(400),
    script: [
      ...Object.entries(traitors).map(([node, traitor]) => {
        const [behaviour = '', ...towards] = traitor.split(' ');
        const whom = towards.length === 0 ? {} : { towards };
        return {
          atMicros: 0,
          intervention: { kind: 'betray', node, behaviour, ...whom } as const,
        };
      }),
      {
        atMicros: 0,
        intervention: {
          kind: 'operation',
          client: 'c1',
          operation: { kind: 'put', key: 'plan', value: 'attack' },
        },
      },
    ],
  };
  const run = Run.start(byzantineGenerals, scenario);
  run.advanceTo(scenario.untilMicros);
  return run;
};

const decisions = (run: Run): readonly (string | null | undefined)[] =>
  run.world.nodeIds.flatMap((id) => {
    const general = generalsNode.read(run.world.node(id).state);
    return general === null ? [] : [general.decision];
  });

const ordersSent = (run: Run): number =>
  [...run.records].reduce(
    (sum, { sent }) => sum + sent.filter(({ message }) => message.type === 'order').length,
    0,
  );

describe('messages', () => {
  it.each([
    [3, 1, 4],
    [4, 1, 9],
    [7, 1, 36],
    [7, 2, 156],
    [10, 3, 3_609],
  ])('OM: %i generals with m = %i send %i', (nodes, m, count) => {
    expect(ordersSent(battle({ nodes, m }))).toBe(count);
  });

  it.each([
    [3, 4],
    [4, 9],
    [7, 36],
  ])('SM: %i loyal generals send (n−1)² = %i', (nodes, count) => {
    expect(ordersSent(battle({ nodes, m: 1, messages: 'signed' }))).toBe(count);
  });
});

describe('three generals with one traitor', () => {
  it('violate IC2 if a tie means retreat', () => {
    const setting = { nodes: 3, m: 1, traitors: { n3: 'liar' } };
    expect(decisions(battle(setting))[1]).toBe('retreat');
  });

  it('violate IC1 if a tie means obeying the commander', () => {
    const setting = { nodes: 3, m: 1, tie: 'obey', traitors: { n1: 'two-faced' } } as const;
    expect(decisions(battle(setting)).slice(1)).toEqual(['attack', 'retreat']);
  });
});

describe('two traitors, lying at random', () => {
  const lieutenantsOf = (nodes: number, seed: number) =>
    decisions(battle({ nodes, m: 2, seed, traitors: { n2: 'random', n3: 'random' } })).slice(3);

  it('never deceive five loyal generals of seven', () => {
    for (let seed = 1; seed <= 20; seed++)
      expect(new Set(lieutenantsOf(7, seed)), `seed ${seed}`).toEqual(new Set(['attack']));
  });

  it('sometimes deceive four loyal generals of six', () => {
    const seeds = Array.from({ length: 20 }, (_, index) => index + 1);
    expect(seeds.some((seed) => lieutenantsOf(6, seed).includes('retreat'))).toBe(true);
  });
});

describe('every choice of lieutenants to lie to', () => {
  const subsetsOf = (names: readonly string[]): readonly (readonly string[])[] =>
    Array.from({ length: 2 ** names.length }, (_, bits) =>
      names.filter((_name, index) => ((bits >>> index) & 1) === 1),
    );
  /** Returns a traitor that lies to exactly these generals. */
  const liar = (node: string, towards: readonly string[]) =>
    towards.length === 0 ? {} : { [node]: ['liar', ...towards].join(' ') };
  const lieutenants = ['n2', 'n3', 'n4'];
  const disagree = (setting: Setting): boolean =>
    new Set(decisions(battle(setting)).slice(1)).size > 1;

  it('a commander violates IC1 in 6 of 8 cases under OM(0), and never under OM(1)', () => {
    const countDisagreements = (m: number): number =>
      subsetsOf(lieutenants).filter((towards) =>
        disagree({ nodes: 4, m, traitors: liar('n1', towards) }),
      ).length;
    expect([countDisagreements(0), countDisagreements(1)]).toEqual([6, 0]);
  });

  it('with three generals, a commander violates IC1 only if a tie means obeying', () => {
    const ways = subsetsOf(['n2', 'n3']).map((towards) => liar('n1', towards));
    const countDisagreements = (tie: 'retreat' | 'obey'): number =>
      ways.filter((traitors) => disagree({ nodes: 3, m: 1, tie, traitors })).length;
    expect([countDisagreements('retreat'), countDisagreements('obey')]).toEqual([0, 2]);
  });

  it('two lying lieutenants deceive the third in 4 of 16 cases', () => {
    const deceived = subsetsOf(['n3', 'n4']).flatMap((one) =>
      subsetsOf(['n2', 'n4']).filter((other) => {
        const traitors = { ...liar('n2', one), ...liar('n3', other) };
        return decisions(battle({ nodes: 4, m: 1, traitors }))[3] !== 'attack';
      }),
    );
    expect(deceived).toHaveLength(4);
  });
});

it('does not count a traitor as loyal after a restart', () => {
  const run = storyRun(
    byzantineGenerals,
    `# (ends 300 ms)
    with by-hand
    0 ms  byzantine n1 as liar
    10 ms crash n1, restart n1
    50 ms c1 put plan=attack to n1`,
  );
  expect(decisions(run)).toEqual(['attack', 'retreat', 'retreat', 'retreat']);
  expect(verdictOf(run, 'byzantine-generals/validity')).toBe(true);
});

it.each([
  ['IC1 and IC2 if a partition hides the battle', 'isolate n4', false],
  ['neither if the commander is silent', 'byzantine n1 as silent', true],
])(
  'counts a lieutenant that receives nothing as retreating, which violates %s',
  (_, fault, holds) => {
    const run = storyRun(
      byzantineGenerals,
      `# (ends 300 ms)\nwith by-hand\n0 ms ${fault}\n50 ms c1 put plan=attack to n1`,
    );
    expect(verdictOf(run, 'byzantine-generals/agreement')).toBe(holds);
    expect(verdictOf(run, 'byzantine-generals/validity')).toBe(holds);
  },
);

it('does not guarantee IC1 if a tie means obeying, even with more than 3m generals', () => {
  const run = battle({ nodes: 5, m: 1, tie: 'obey', traitors: { n1: 'two-faced' } });
  const agreement = judgeRun(run).find(({ id }) => id === 'byzantine-generals/agreement');
  expect(agreement).toMatchObject({ holds: false, promised: false });
});

it('keeps agreement when the commander sends some orders too late', () => {
  const seeds = Array.from({ length: 20 }, (_, index) => index + 1);
  const reports = seeds.map((seed) => {
    const run = battle({ nodes: 4, m: 1, seed, traitors: { n1: 'late' } });
    expect(new Set(decisions(run).slice(1)).size, `seed ${seed}`).toBe(1);
    return decisions(run)[1];
  });
  expect(new Set(reports)).toEqual(new Set(['attack', 'retreat']));
});
