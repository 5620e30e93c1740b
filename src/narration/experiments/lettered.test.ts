import { expect, it } from 'vitest';
import { paxos } from '../../protocols/paxos/index.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { runToCompletion } from '../lookahead/task.ts';
import { scenarioWithoutActions } from '../setup/setup.ts';
import { replayInOtherSetupIncrementally } from './ask-again.ts';
import { findExperiment } from './experiment.ts';
import { withLettersAsSetupValues } from './lettered.ts';
import { setUpExperiment } from './set-up.ts';

const { experiments } = await loadNarrator(paxos);
const race = experiments.find(({ id }) => id === 'propose-two-values-at-once');

it.each([
  ['1', '2', race],
  ['A', 'B', withLettersAsSetupValues(paxos, race)],
])(
  'recognises an experiment with %s and %s, and keeps them in another setup',
  (one, other, form) => {
    const run = setUpExperiment(paxos, form);
    expect(findExperiment(run, experiments).experiment.scene).toBe(
      `c1 proposes ${one} through n2, and c2 proposes ${other} through n4.`,
    );
    const { scenario } = runToCompletion(
      replayInOtherSetupIncrementally(run, { ...scenarioWithoutActions(run.scenario), seed: 7 }),
    ).run;
    expect(scenario.freePlay.experiment).toBe(race.id);
    expect(scenario.script.map(({ intervention }) => intervention.operation.value)).toEqual([
      one,
      other,
    ]);
  },
);
