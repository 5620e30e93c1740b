import { describe, expect, it } from 'vitest';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../../scenario/real-systems.ts';
import { checkStop } from '../../session/testing/check-stop.ts';
import { walkAtRandom, walkExperiment } from '../../session/testing/walks.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';

const checkFiles = import.meta.glob('../../protocols/*/testing/claims.testing.ts');
const systemsOf = ({ id }) => REAL_SYSTEMS.filter(({ protocol }) => protocol === id);

export const appliesTo = (protocol) => systemsOf(protocol).length > 0;

export const tests: SharedTests = async (protocol) => {
  const { experiments } = await loadNarrator(protocol);
  const { checks } = await checkFiles[`../../protocols/${protocol.id}/testing/claims.testing.ts`]();
  const check = (stop, run) => checkStop(stop, run, checks);

  describe.each(systemsOf(protocol))('as $name', ({ id, settings }) => {
    const setup = systemSetupOf(protocol, id);

    it.each(experiments)(
      'tells $title truly, and keeps the name only with the settings',
      async (experiment) => {
        const { scenario } = (await walkExperiment(protocol, experiment, check, setup)).run();
        const defaults = Object.fromEntries(
          protocol.parameters.map((each) => [each.name, each.default]),
        );
        if (scenario.freePlay?.system === id)
          expect({ ...defaults, ...scenario.parameters }).toMatchObject(settings.parameters ?? {});
      },
    );

    randomSearch(
      'claims only what is true in a walk',
      { count: 1, cost: 60, regressions: regressionSeedsOf(protocol, 'systemWalks') },
      async (seeds) => {
        for (const seed of seeds) await walkAtRandom(protocol, seed, check, false, setup);
      },
    );
  });
};
