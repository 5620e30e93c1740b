import { expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { shortTimeoutsOf } from '../../scenario/timeout-notices.ts';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { currentLeader } from '../cluster/leader.ts';
import { operationForButton, splitToolbarAndMenuOperations } from '../cluster/named-operations.ts';
import { settingDifferencesOf } from './differences.ts';
import { findSetupProblem } from './setup.ts';
import { scaledTimeoutsChange } from './timeouts.ts';

export const appliesTo = isRegistered;

const servedKinds = ({ operations }: Run): ReadonlySet<string> =>
  new Set(
    operations.filter(({ outcome }) => outcome === 'ok').map(({ operation }) => operation.kind),
  );

export const tests: SharedTests = (protocol, runs) => {
  const { scenario: free } = freePlayOf(protocol);
  const durations = protocol.parameters.filter(({ kind }) => kind === 'duration');
  const slowed = ({ regions: _, ...scenario }, millis) => ({
    ...scenario,
    network: { latencyMicros: [milliseconds(millis - 10), milliseconds(millis)] },
  });
  const scaled = (scenario) => ({ ...scenario, ...scaledTimeoutsChange(protocol, scenario) });
  const isServed = (scenario): boolean => {
    const run = Run.start(protocol, scenario);
    run.advanceTo(seconds(1));
    const [named] = splitToolbarAndMenuOperations(run).buttons;
    if (named === undefined) return true;
    const to = currentLeader(run)?.id ?? 'n1';
    run.intervene({
      kind: 'operation',
      client: 'c1',
      to,
      operation: operationForButton(run, named, to),
    });
    for (let second = 2; second < 200 && run.operations[0]?.completedAtMicros == null; second++)
      run.advanceTo(seconds(second));
    return servedKinds(run).size > 0;
  };

  it('declares the purpose of every duration', () => {
    expect(durations.filter(({ timing }) => timing === undefined)).toEqual([]);
  });

  it('warns of no timeout in free play', () => {
    expect(shortTimeoutsOf(protocol, free)).toEqual([]);
  });

  it.each([100, 200, 500])(
    'serves a request or warns at a latency of %d ms, and serves it after scaling',
    (millis) => {
      const slow = slowed(free, millis);
      expect(shortTimeoutsOf(protocol, slow).length > 0 || isServed(slow), 'warns').toBe(true);
      expect(shortTimeoutsOf(protocol, scaled(slow))).toEqual([]);
      expect(isServed(scaled(slow)), 'serves').toBe(true);
      expect(settingDifferencesOf(protocol, scaled(slow), slow).length).toBeLessThanOrEqual(1);
    },
  );

  const playground = protocol.scenarios.find(({ id }) => id === 'playground')?.scenario;
  if (playground === undefined) return;

  it('serves every kind of request between continents, once the timeouts are scaled', () => {
    const run = Run.start(protocol, scaled(slowed(playground, 165)));
    const expected = [...servedKinds(runs.of(playground))];
    const unserved = () => expected.filter((kind) => !servedKinds(run).has(kind));
    for (let second = 1; second <= 120 && unserved().length > 0; second++)
      run.advanceTo(seconds(second));
    expect(unserved()).toEqual([]);
  });

  const tooShort = durations
    .map(({ name }) => ({
      ...playground,
      parameters: { ...playground.parameters, [name]: milliseconds(10) },
    }))
    .filter((scenario) => protocol.checkTimeouts?.(parametersOf(protocol, scenario)));
  if (protocol.checkTimeouts === undefined) return;

  it('runs with a timeout that is too short, warns, and breaks no guarantee', () => {
    expect(tooShort).not.toEqual([]);
    for (const scenario of tooShort) {
      expect(findSetupProblem(protocol, scenario)).toBeNull();
      expect(shortTimeoutsOf(protocol, scenario)).not.toEqual([]);
      const run = Run.start(protocol, scenario);
      run.advanceTo(seconds(4));
      expect(
        judgeRun(run).filter(
          ({ assumption, holds, promised }) => promised && assumption === null && holds === false,
        ),
      ).toEqual([]);
    }
  });
};
