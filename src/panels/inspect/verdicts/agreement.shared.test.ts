import { expect, it } from 'vitest';
import { runTrial } from '../../../compare/sweeps/trial.ts';
import { targetNamed, watchFor } from '../../../hunt/target.ts';
import {
  isRegistered,
  storiesUnderTest,
} from '../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import type { Run } from '../../../sim/run/run.ts';
import { World } from '../../../sim/world/world.ts';
import { pageVerdictsOf } from '../../testing/page-verdicts.ts';
import type { VerdictStatus } from './verdicts.ts';

const HOLDS: Partial<Record<VerdictStatus, boolean>> = {
  holds: true,
  seen: true,
  broken: false,
  unseen: false,
};

const onPage = (run: Run) =>
  Object.fromEntries(pageVerdictsOf(run).map(({ id, status }) => [id, HOLDS[status] ?? null]));

const isFoundBySearch = ({ protocol, scenario }: Run, id: string): boolean => {
  const watch = watchFor(protocol, scenario, targetNamed(protocol, id)!);
  const world = new World(protocol, scenario, { onRecord: watch.observe });
  world.advanceTo(scenario.untilMicros);
  return (watch.seen() ?? watch.atEnd(world)) !== null;
};

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol, runs) => {
  it('gets the verdicts of judgeRun from the page, search and sweeps in every story', () => {
    for (const { id: story, scenario } of storiesUnderTest(protocol)) {
      if (story === 'playground') continue;
      const run = runs.of(scenario);
      const holds = Object.fromEntries(
        runs.verdictsOf(scenario).map((verdict) => [verdict.id, verdict.holds]),
      );
      expect(onPage(run), story).toEqual(holds);
      expect(isFoundBySearch(run, 'no-lost-writes'), story).toBe(holds['no-lost-writes'] === false);
      const measures = ['linearizable', 'no-lost-writes', protocol.monitors[0]!.id];
      expect(runTrial(protocol, scenario, measures), story).toMatchObject({
        values: measures.map((each) => (holds[each] === null ? null : Number(holds[each]))),
      });
    }
  });
};
