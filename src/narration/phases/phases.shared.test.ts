import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { setBackgroundTraffic } from '../../session/free-play/actions.ts';
import { backgroundWorkloadOf } from '../../session/free-play/traffic.ts';
import { findChartMismatch } from '../../session/testing/check-chart.ts';
import { checkSharedLinkStops } from '../../session/testing/check-link.ts';
import { checkStopOrder } from '../../session/testing/check-order.ts';
import { checkStop } from '../../session/testing/check-stop.ts';
import { generateRandomPlacement } from '../../session/testing/draw-placement.ts';
import { measureExperimentResult } from '../../session/testing/experiment-result.ts';
import { listProtectingRuleLines } from '../../session/testing/list-rules.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { walkAtRandom, walkExperiment, walkToolbar } from '../../session/testing/walks.ts';
import { seconds } from '../../sim/data/time.ts';
import { headlineOf, sentencesOmittedFromHeadline } from '../endings/headline.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { withLettersAsSetupValues } from '../experiments/lettered.ts';
import { narratedOutcomesOf } from '../outcomes/run-outcomes.ts';

const checkFiles = import.meta.glob('../../protocols/*/testing/claims.testing.ts');

export const tests: SharedTests = async (protocol, runs) => {
  const { experiments, phases } = await loadNarrator(protocol);
  const { charts = [] } = phases;
  const folder = `../../protocols/${protocol.id}`;
  const { checks } = (await checkFiles[`${folder}/testing/claims.testing.ts`]?.()) ?? {};
  const isBuiltIn = isRegistered(protocol);

  const tagOf = ({ kind, lastStep, phase, type }) => {
    if (lastStep?.phase) return `${lastStep.phase.id}, ending`;
    return phase?.id ?? (['ending', 'recovery', 'retry'].includes(type) ? type : kind);
  };
  const lineOf = (stop) =>
    `${(stop.atMicros / 1e6).toFixed(3)} [${tagOf(stop)}] ${headlineOf(stop)}${['', ...sentencesOmittedFromHeadline(stop)].join('\n      + ')}`;

  /** Takes a walk, checking every stop and chart. A failure shows the captions that led to it. */
  const checked = async (walk) => {
    const shown = [];
    const startCounts = [];
    try {
      const play = await walk((stop, run) => {
        shown.push(stop);
        startCounts.push(run.events.countUntil(0));
        checkStop(stop, run, checks);
      });
      for (const chart of charts) expect(findChartMismatch(play.run(), chart)).toBeNull();
      checkStopOrder(play.run(), shown, phases, startCounts);
      return { ...play, shown };
    } catch (error) {
      error.message += `\n${shown.map(lineOf).join('\n')}`;
      throw error;
    }
  };

  it('lists two or three experiments before its fold; all name their mechanism and answer if they are its own', () => {
    expect([2, 3]).toContain(
      experiments.filter(({ isFolded, placement }) => !placement && !isFolded).length,
    );
    if (!isBuiltIn) return;
    for (const { expects = {} } of experiments) {
      expect(expects.stops?.length).toBeGreaterThan(0);
      expect(expects.answer).toBeDefined();
    }
  });

  it('shows what each experiment expects, and follows the toolbar’s actions to their endings', async () => {
    const lines = [];
    for (const experiment of experiments) {
      const {
        expects = {},
        question,
        scene,
        title,
      } = withLettersAsSetupValues(protocol, experiment);
      const { run, session, shown } = await checked((see) =>
        walkExperiment(protocol, experiment, see),
      );
      lines.push(
        `# ${title}: ${question}`,
        ...shown.map(lineOf),
        ...(await listProtectingRuleLines(run())),
        '',
      );
      expect(session.store.getState().actionError).toBeNull();
      expect.soft(shown[0].text).toContain(scene);
      expect(run().interventions.filter(({ skipped }) => skipped)).toEqual([]);
      if (isBuiltIn)
        expect.soft(measureExperimentResult(run(), shown, expects), title).toEqual(expects);
    }
    const { shown } = await checked((see) => walkToolbar(protocol, see));
    lines.push('# The toolbar', ...shown.map(lineOf), '');
    if (isBuiltIn)
      await expect(lines.join('\n')).toMatchFileSnapshot(
        resolve(import.meta.dirname, folder, 'generated/stops.txt'),
      );
  });

  const checkWalk = async (seed, drawsSetup = true, setup = {}) => {
    const { run, shown } = await checked((see) =>
      walkAtRandom(protocol, seed, see, drawsSetup, setup),
    );
    const { nodes, parameters, rulesOff } = run().scenario;
    if (process.env['QUORATE_SHOW_WALKS'])
      process.stdout.write(
        `# ${protocol.id} ${seed} ${JSON.stringify({ nodes, parameters, rulesOff })}\n${shown.map(lineOf).join('\n')}\n`,
      );
    await checkSharedLinkStops(run(), shown);
  };

  if (protocol.regionsParameter === undefined)
    randomSearch(
      'claims only what is true in a random placement',
      { count: 1, cost: 30, regressions: regressionSeedsOf(protocol, 'placedWalks') },
      async (seeds) => {
        for (const seed of seeds)
          await checkWalk(seed, false, generateRandomPlacement(protocol, seed));
      },
    );

  randomSearch(
    'claims only what is true in a walk, and the same in a link to it',
    { count: 3, cost: 20 },
    async (seeds) => {
      for (const seed of seeds) await checkWalk(seed);
    },
  );

  it.each(regressionSeedsOf(protocol, 'usualWalks'))(
    'claims only what is true in walk %i',
    (seed) => checkWalk(seed, false),
  );

  it.each(regressionSeedsOf(protocol, 'drawnWalks'))(
    'claims only what is true in drawn walk %i',
    (seed) => checkWalk(seed),
  );

  it.each(charts)(
    'has the chart “$title” agree with the servers at every step of every story',
    (chart) => {
      const mismatches = [...protocol.scenarios, ...(protocol.ruleScenarios?.() ?? [])].flatMap(
        ({ scenario }) => {
          const mismatch = findChartMismatch(runs.of(scenario), chart);
          return mismatch === null ? [] : `${scenario.title}: ${mismatch}`;
        },
      );
      expect(mismatches).toEqual([]);
    },
  );

  it.runIf(backgroundWorkloadOf(protocol))(
    'announces every request of the other traffic',
    async () => {
      const { session, run } = await openFreePlay(protocol);
      setBackgroundTraffic(session, true);
      run().advanceTo(run().nowMicros + seconds(1) + backgroundWorkloadOf(protocol).everyMicros[1]);
      const announced = narratedOutcomesOf(run()).filter(({ text }) =>
        text.startsWith('Meanwhile, c'),
      );
      expect(announced.length).toBeGreaterThan(0);
      expect(announced.map(({ event }) => event)).toEqual(
        run().operations.map(({ invokedByEvent }) => invokedByEvent),
      );
      expect(announced.filter(({ isRoutine }) => isRoutine)).toEqual([]);
    },
  );
};
