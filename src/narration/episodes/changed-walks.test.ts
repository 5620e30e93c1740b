import { assert, describe, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { drawSeeds } from '../../protocols/testing/every-folder/random-search.ts';
import {
  checkChangedStop,
  checkNotesOfChangedRun,
  generateFormulaChanges,
} from '../../session/testing/changed-runs.ts';
import { createRandomPicker, walkAtRandom } from '../../session/testing/walks.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import { Run } from '../../sim/run/run.ts';
import { withoutOrigin } from '../../sim/scenario/origin.ts';
import { episodeOfLastActionAt } from '../index.ts';

const SEEDS = [
  ...drawSeeds(
    { count: 3, cost: 20 },
    { ...process.env, QUORATE_SEARCH_MILLIS: undefined },
    () => 0,
  ),
];

describe.each(['raft', 'paxos', 'two-phase-commit', 'abd'])('%s with random changes', (id) => {
  it.for(SEEDS)('tells only facts in walk %i, and in its account', async (seed, { skip }) => {
    const protocol = await loadProtocol(id);
    assert(protocol);
    const changes = generateFormulaChanges(protocol, createRandomPicker(seed));
    const show = (text: string): unknown =>
      process.env['QUORATE_SHOW_WALKS'] && process.stdout.write(`${text}\n`);
    show(`# ${id} ${seed} ${JSON.stringify(changes)}`);
    const play = await walkAtRandom(
      protocol,
      seed,
      (stop, run) => {
        skip(!isChanged(run.scenario), 'The experiment cannot be set up with this change.');
        skip(
          stop.ending?.claims.some(({ kind }) => kind === 'halted') ?? false,
          'The change halts the run.',
        );
        show(stop.text);
        checkChangedStop(stop, run);
      },
      true,
      { changes },
    );
    const { nowMicros, scenario } = play.run();
    checkNotesOfChangedRun(play.run());

    const script = Run.start(protocol, { ...withoutOrigin(scenario), untilMicros: nowMicros });
    const stops = episodeOfLastActionAt(script)?.stops ?? [];
    expect(stops.at(-1)?.type).toBe('ending');
    for (const stop of stops) {
      script.advanceTo(stop.atMicros);
      checkChangedStop(stop, script);
    }
  });
});
