import { expect } from 'vitest';
import { listMovableActions } from '../../narration/moments.ts';
import { asFreePlay } from '../../narration/retelling.ts';
import { simulateActionAtEachMoment } from '../../narration/run-moments.ts';
import { isSetupChangeValid, setupVariantsOf } from '../../narration/setup.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { parseScenario } from '../../scenario/schema/schema.ts';
import { streamKey } from '../../sim/data/random.ts';
import type { Caption } from '../../sim/scenario/scenario.ts';
import { deleteEntry, moveEntry } from '../branches/script-edits.ts';
import { findStaleInterventions } from '../branches/stale-interventions.ts';
import { startMovingAction } from '../moments/hold.ts';
import { applySetup } from '../setup/apply-setup.ts';
import { turnFreePlayIntoStory } from '../testing/author-story.ts';
import { sendMainRequest } from '../testing/main-request.ts';
import { openFreePlay, type TestFreePlaySession } from '../testing/open-free-play.ts';
import {
  actAtRandom,
  createRandomPicker,
  generateRandomSetup,
  type RandomPicker,
} from '../testing/walks.ts';
import { repeatLaterActions } from './repeat-later.ts';

const REGRESSION_SEEDS = { 'send-to-all': [961_739_175], snapshot: [591_946_199] };

const OWN = 'In my own words.';

const actAt = (play: TestFreePlaySession, pick: RandomPicker, atMicros: number): void => {
  play.session.seekTo(atMicros);
  play.settle();
  actAtRandom(play, pick);
  play.settle();
};

const EDITS: Record<string, (play: TestFreePlaySession, pick: RandomPicker) => unknown> = {
  'Repeat my later actions': ({ session }) => repeatLaterActions(session),
  'the author panel': ({ run, session }, pick) => {
    const { protocol, scenario } = run();
    const edited = deleteEntry(session.scriptNow(), pick(scenario.script)).scenario;
    if (findStaleInterventions(protocol, edited).length === 0) session.rewrite(edited);
  },
  Script: ({ run, session }, pick) => {
    const entry = pick(run().scenario.script);
    session.edit(moveEntry(session.scriptNow(), entry, entry.atMicros + pick([3_000, 40_000])));
  },
  'the setup line': ({ run, session }, pick) => {
    const { protocol, scenario } = run();
    const changes = [
      { seed: scenario.seed + 1 },
      { nodes: scenario.nodes + 2 },
      ...setupVariantsOf(protocol, scenario).map((each) => each.changes),
    ];
    applySetup(
      session,
      pick(changes.filter((each) => isSetupChangeValid(protocol, scenario, each))),
    );
  },
  'the timeline': async ({ run, session }, pick) => {
    const scenario = asFreePlay(run().scenario);
    const action = pick(listMovableActions(run().protocol, scenario));
    if (action === undefined) return;
    const filling = simulateActionAtEachMoment(run().protocol, {
      scenario,
      actionIndex: action.index,
    });
    startMovingAction(session, action, filling);
    const { snapPoints } = await filling;
    const { held } = session.store.getState();
    held.moveTo(pick([...snapPoints.keys()]));
    held.keep();
  },
  'a further action': (play, pick) => actAt(play, pick, play.run().scenario.untilMicros),
  'an action in the past': (play, pick) =>
    actAt(play, pick, pick(play.run().scenario.captions).atMicros),
};

const countOf = (captions: readonly Caption[], { text }: Caption): number =>
  captions.filter((each) => each.text === text).length;

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'updates computed captions and keeps the author’s, after every kind of edit',
    { count: 1, cost: 60, regressions: REGRESSION_SEEDS[protocol.id] },
    async (seeds) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(streamKey(seed, protocol.id));
        const play = await openFreePlay(protocol, undefined, generateRandomSetup(protocol, pick));
        const { run, session } = play;
        for (const act of [sendMainRequest, actAtRandom, actAtRandom]) {
          act(play, pick);
          pick([play.next, play.follow])();
        }
        actAt(play, pick, run().scenario.script.at(-1).atMicros - 1_000);
        let reworded: Caption;
        let dropped: Caption | undefined;
        const story = await turnFreePlayIntoStory(play, (captions) => {
          reworded = pick(captions);
          dropped = pick(captions.filter((each) => each !== reworded).slice(1));
          return captions
            .filter((each) => each !== dropped)
            .map((each) => (each === reworded ? { ...each, text: OWN } : each));
        });
        const original = story.computed();
        for (const [name, edit] of Object.entries(EDITS)) {
          const { scenario: before } = run();
          await edit(play, pick);
          const captions = await story.captions();
          if (run().scenario === before) continue;
          const computed = story.computed();
          const others = captions.filter(({ text }) => text !== OWN);
          const isTrue = ({ atMicros, text }: Caption): boolean =>
            computed.some((each) => each.text === text && Math.abs(each.atMicros - atMicros) <= 1);
          expect(captions.length - others.length, name).toBe(1);
          expect(
            others.filter((each) => !isTrue(each)),
            name,
          ).toEqual([]);
          expect(others.length, name).toBeGreaterThanOrEqual(computed.length - 2);
          expect(new Set(captions.map(({ atMicros }) => atMicros)).size).toBe(captions.length);
          // An action that repeats another has the same words, and a caption of its own.
          const { script } = run().scenario;
          const isOfAddedAction = ({ atMicros }: Caption): boolean =>
            script.length > before.script.length &&
            script.some((each) => each.atMicros === atMicros) &&
            before.script.every((each) => each.atMicros !== atMicros);
          if (dropped && countOf(original, dropped) === 1 && countOf(computed, dropped) === 1)
            expect(
              countOf(
                captions.filter((each) => !isOfAddedAction(each)),
                dropped,
              ),
              `${name}: ${dropped.text}`,
            ).toBe(0);
          if (countOf(computed, reworded) === 0)
            expect(session.store.getState().ownWords.toCheck, name).toEqual([OWN]);
          expect(parseScenario(run().scenario), name).toMatchObject({ kind: 'scenario' });
          session.undo();
          await story.captions();
          expect(run().scenario, name).toEqual(before);
          expect(session.store.getState().ownWords.toCheck, name).toEqual([]);
        }
        story.finish();
      }
    },
  );
};
