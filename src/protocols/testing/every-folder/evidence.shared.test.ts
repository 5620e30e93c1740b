import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Intervention } from '../../../sim/scenario/intervention.ts';
import type { SharedTests } from './shared-runs.ts';

export const tests: SharedTests = (protocol, runs) => {
  const { scenario: opening } = protocol.scenarios[0]!;
  const nodes = Math.min(opening.nodes, Math.max(5, protocol.nodeCounts.minimum));
  const servers = Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
  const liveness = protocol.monitors
    .filter(({ boundMicros, kind }) => kind === 'always' && boundMicros !== undefined)
    .map(({ id }) => id);

  /** Plays a cluster without requests, and returns its verdicts. */
  const verdictsAfter = (atMicros: number, actions: readonly Intervention[]) => {
    const script = actions.map((intervention) => ({ atMicros, intervention }));
    const base = { protocol: protocol.id, nodes, seed: 1, clients: [], script };
    const run = Run.start(protocol, { ...base, untilMicros: seconds(3) });
    run.advanceTo(seconds(3));
    return judgeRun(run);
  };
  const holding = (verdicts) =>
    verdicts.filter(({ status }) => status === 'holds').map(({ id }) => id);
  const brokenGuarantees = (verdicts) =>
    verdicts.filter(({ promised, status }) => promised && status === 'violated');

  it('gives evidence for every verdict that holds in a story', () => {
    const unsupported = protocol.scenarios
      .flatMap(({ scenario }) => runs.verdictsOf(scenario))
      .filter(({ evidence, status }) => status === 'holds' && !(evidence?.count > 0));
    expect(unsupported).toEqual([]);
  });

  it.each([0, 800])('has no liveness property that holds once all servers crash at %i ms', (at) => {
    const crashes = servers.map((node) => ({ kind: 'kill', node }) as const);
    const held = holding(verdictsAfter(milliseconds(at), crashes));
    expect(held.filter((id) => liveness.includes(id))).toEqual([]);
  });

  it('keeps its guarantees when every server is cut off', () => {
    const groups = servers.map((node) => [node]);
    expect(brokenGuarantees(verdictsAfter(0, [{ kind: 'partition', groups }]))).toEqual([]);
  });

  it('judges no consistency criterion without requests, and no less with a slightly fast clock', () => {
    const idle = verdictsAfter(0, []);
    expect(holding(idle.filter(({ kind }) => kind === 'history'))).toEqual([]);
    const drifting = verdictsAfter(0, [{ kind: 'setClock', node: 'n1', rate: 1.001 }]);
    expect(brokenGuarantees([...idle, ...drifting])).toEqual([]);
    expect(holding(drifting)).toEqual(
      expect.arrayContaining(holding(idle).filter((id) => liveness.includes(id))),
    );
  });
};
