import { expect, it } from 'vitest';
import { figureInput } from '../kit/figures/input.ts';
import { isOrdinaryRole } from '../kit/figures/roles.ts';
import { chooseSideView } from '../panels/inspect/figure/choose-figure.ts';
import { libraryIdOf } from '../protocols/free-play.ts';
import { randomSearch } from '../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import { counterexampleOf } from '../scenario/stories/counterexample.ts';
import { optionOrder } from '../scenario/stories/option-order.ts';
import { timeoutNotices } from '../scenario/timeout-notices.ts';
import { sendDefaultWrite } from '../session/actions/instant-requests.ts';
import { shownSetupOf } from '../session/setup/shown-setup.ts';
import { nextStoryAfter } from '../session/story/story-state.ts';
import { garbleProtocol, withGarbledNotes } from '../session/testing/garble.ts';
import { openFreePlay } from '../session/testing/open-free-play.ts';
import { walkAtRandom } from '../session/testing/walks.ts';
import { requestRowsOf } from '../session/view/request-rows.ts';
import { messageIdOf } from '../sim/run/record.ts';
import { storyName } from '../sim/scenario/origin.ts';
import { roleIdOf } from './cluster/role-id.ts';
import { finalClaimsOf } from './endings/final-state.ts';
import { summariseEnding } from './endings/summary.ts';
import { loadNarrator } from './episodes/load-narrator.ts';
import { harmOfClaim } from './model/harm.ts';
import { lastStepOfStop } from './model/stop.ts';
import { serverRolesOf } from './replay/roles.ts';
import { manualTimeoutValuesOf } from './setup/timeouts.ts';

const REGRESSION_SEEDS = { 'primary-backup': [591_946_198] };

export const appliesTo = isRegistered;

/** Returns everything that the page derives at a stop, except its words. */
const meaningOf = (stop, run) => ({
  stop: [stop.atMicros, stop.type, stop.kind, lastStepOfStop(stop).phase?.id, stop.turn?.action],
  emphasis: [stop.subject.nodes, stop.subject.keys, stop.subject.messages.map(messageIdOf)],
  quorums: stop.proof?.meters.map(({ have }) => have),
  claims: stop.ending?.claims.map((claim) => [claim.kind, harmOfClaim(claim)]),
  rows: requestRowsOf(run).map(({ result, tone }) => ({
    ...result,
    label: '',
    lostIf: Boolean(result.lostIf),
    tone,
  })),
  roles: serverRolesOf(run.protocol, run.world).map(({ name }) => [
    roleIdOf(run.protocol, name),
    isOrdinaryRole(run.protocol, name),
  ]),
});

/** Returns the tabs on offer, and the one that each kind of link opens, in a story and in free play. */
const tabsOf = (figures, run) => {
  const input = figureInput(run);
  const drawn = figures?.(input) ?? [];
  return ['figure', 'logs', 'messages'].flatMap((chosen) =>
    [false, true].map((isFreePlay) => {
      const { active, tabs } = chooseSideView(() => drawn, input, chosen, true, isFreePlay);
      return [active, tabs.map(({ id }) => id)];
    }),
  );
};

/** Returns everything that depends on which of the library's stories a scenario is. */
const identityOf = (protocol, scenario) => ({
  id: libraryIdOf(protocol, scenario),
  next: nextStoryAfter(protocol.scenarios, { ...scenario, afterwards: '' })?.id,
  options: scenario.captions?.map(
    ({ ask }) => ask && optionOrder(protocol.scenarios, scenario, ask),
  ),
  changed: shownSetupOf(protocol, scenario).settings.map(({ difference }) => difference?.id),
  warnings: timeoutNotices(protocol, scenario).length,
});

/** A random walk can miss the normal case. */
const walkOneWrite = async (protocol, onStop) => {
  const play = await openFreePlay(protocol, onStop);
  sendDefaultWrite(undefined, play.session);
  play.follow();
  return play;
};

const record = async (protocol, walk) => {
  const [meanings, texts] = [[], []];
  const { figures } = (await protocol.loadFigure?.()) ?? {};
  const { run } = await walk(protocol, (stop, shown) => {
    meanings.push(meaningOf(stop, shown));
    if (stop.ending) meanings.push(tabsOf(figures, shown));
    texts.push(stop.text);
  });
  const { tone } = summariseEnding(finalClaimsOf(run(), (await loadNarrator(protocol)).phases));
  return { texts, meanings: [...meanings, tone] };
};

export const tests: SharedTests = (protocol) => {
  const garbled = garbleProtocol(protocol);

  it('declares its roles and timeouts', () => {
    expect(protocol.roles).toBeDefined();
    expect(manualTimeoutValuesOf(garbled)).toEqual(manualTimeoutValuesOf(protocol));
  });

  it('recognises stories that were shared before their titles became nonsense', () => {
    for (const [index, { scenario }] of protocol.scenarios.entries()) {
      expect(identityOf(garbled, scenario)).toEqual(identityOf(protocol, scenario));
      expect(storyName(garbled.scenarios[index].scenario)).toBe(storyName(scenario));
    }
    for (const story of protocol.ruleScenarios?.() ?? [])
      expect(counterexampleOf(garbled, story)).toEqual(counterexampleOf(protocol, story));
  });

  const expectSameMeaning = async (walk) => {
    const plain = await record(protocol, walk);
    const nonsense = await withGarbledNotes(() => record(garbled, walk));
    expect(nonsense.texts).not.toEqual(plain.texts);
    expect(nonsense.meanings).toEqual(plain.meanings);
  };

  it.runIf(protocol.operations.length > 0)(
    'follows a write in the same way when its words are nonsense',
    () => expectSameMeaning(walkOneWrite),
  );

  randomSearch(
    'has the same stops, results, tones, emphasis and figure when its words are nonsense',
    { count: 1, cost: 20, regressions: REGRESSION_SEEDS[protocol.id] },
    async (seeds) => {
      for (const seed of seeds) {
        // The kind of walk depends on the seed, and should differ between protocols.
        const own = seed + protocol.id.length;
        await expectSameMeaning((each, onStop) => walkAtRandom(each, own, onStop));
      }
    },
  );
};
