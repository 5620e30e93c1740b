import { expect } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { compareSafeguard } from '../../hunt/safeguards/compare.ts';
import type { Safeguard } from '../../hunt/safeguards/safeguard.ts';
import { listSafeguards } from '../../hunt/safeguards/search.ts';
import { loadNarrator } from '../../narration/index.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { comparisonLink } from '../../scenario/links/comparison-link.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { streamKey } from '../../sim/data/random.ts';
import { milliseconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { openComparison } from '../comparison/open-comparison.ts';
import { NO_STOP_CAPTION } from '../comparison/steps.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import {
  actAtRandom,
  createRandomPicker,
  generateRandomSetup,
  walkExperiment,
} from '../testing/walks.ts';
import { propertyNameOf } from '../verdicts/criteria.ts';

const statusOf = (run: Run, id: string) => judgeRun(run, { properties: [id] })[0].status;

/** Checks a finding with only what its link holds. */
const checkFinding = async ({ protocol, scenario }: Run, found: Safeguard): Promise<void> => {
  const { offFromMicros, property } = found;
  const { position, tree } = decodeLink(
    comparisonLink(compareSafeguard(protocol, scenario, found)).hash,
  );
  const sides = tree.branches.map((each) => ({ label: each.name, scenario: each.scenario }));
  const [real, altered] = sides.map((side) => Run.start(protocol, side.scenario));
  const own = Run.start(protocol, scenario);
  for (const run of [own, real, altered]) run.advanceTo(offFromMicros - 1);
  expect([real.fingerprint(), altered.fingerprint()]).toEqual([
    own.fingerprint(),
    own.fingerprint(),
  ]);
  for (const run of [real, altered]) run.advanceTo(position.atMicros);
  expect(statusOf(real, property)).not.toBe('violated');
  expect(statusOf(altered, property)).toBe('violated');

  const { player } = await openComparison(
    {
      protocol,
      sides,
      title: '',
      about: '',
      untilMicros: position.atMicros,
      view: { detail: 'all' },
    },
    undefined,
    { offersFollowUp: true },
  );
  const [kept, broken] = player.steps[player.difference].map(({ text }) => text);
  expect(kept).not.toContain(NO_STOP_CAPTION);
  expect(kept).not.toBe(broken);
  const [safe, harm] = player.steps[player.restIndex];
  const name = propertyNameOf(judgeRun(altered, { properties: [property] })[0]);
  expect(harm.text).toContain(`This violates “${name}”.`);
  expect(safe.text).toMatch(/” (holds|is not violated)\.$/);
  for (const side of [0, 1]) {
    const times = player.steps.map((step) => step[side].atMicros);
    expect(times).toEqual(times.toSorted((one, other) => one - other));
  }
  const shown = player.sides.map(({ session }) => session.playback.theRun());
  player.jumpTo(player.restIndex);
  expect(statusOf(shown[1], property)).toBe('violated');
  if (!player.followUp) return;
  player.jumpTo(player.steps.length);
  const suffered = player.steps.at(-1)[1].subject.property;
  expect(shown.map((run) => statusOf(run, suffered) === 'violated')).toEqual([false, true]);
  expect(statusOf(shown[0], 'no-lost-writes')).not.toBe('violated');
};

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'names only rules whose link shows the same past, and then the harm',
    { count: 2, cost: 20, regressions: regressionSeedsOf(protocol, 'safeguards') },
    async (seeds) => {
      const { experiments } = await loadNarrator(protocol);
      for (const seed of seeds) {
        const pick = createRandomPicker(streamKey(seed, protocol.id));
        // Few random actions need a rule, so every other walk begins with an experiment.
        const isPrepared = seed % 2 === 1;
        const play = isPrepared
          ? await walkExperiment(protocol, pick(experiments), () => {})
          : await openFreePlay(protocol, undefined, generateRandomSetup(protocol, pick));
        for (let left = isPrepared ? 1 : 5; left > 0; left--) {
          actAtRandom(play, pick);
          play.settle();
          play.session.seekTo(play.run().nowMicros + milliseconds(pick([5, 60, 400, 1_000])));
          play.settle();
        }
        const { scenario } = play.run();
        for (const found of await listSafeguards(protocol, scenario, scenario.untilMicros))
          await checkFinding(play.run(), found);
      }
    },
  );
};
