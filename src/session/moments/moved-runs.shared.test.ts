import { expect, vi } from 'vitest';
import { summariseEnding } from '../../narration/endings/summary.ts';
import { episodeOfLastActionAt } from '../../narration/index.ts';
import type { ScriptEntryGroup } from '../../narration/moments/actions.ts';
import {
  type JudgedSnapPoint,
  listMovableActions,
  type MomentBandCell,
  momentBandOf,
} from '../../narration/moments.ts';
import {
  allowedViolationsIn,
  requestFatesAtEnding,
  toRequestResultRow,
} from '../../narration/results.ts';
import { simulateActionAtEachMoment } from '../../narration/run-moments.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { streamKey } from '../../sim/data/random.ts';
import { milliseconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { generateRandomPlacement } from '../testing/draw-placement.ts';
import { sendMainRequest } from '../testing/main-request.ts';
import { openFreePlay, type TestFreePlaySession } from '../testing/open-free-play.ts';
import {
  actAtRandom,
  createRandomPicker,
  generateRandomSetup,
  type RandomPicker,
} from '../testing/walks.ts';
import { historyEntriesOf, selectRowsOfMovedAction } from '../view/request-rows.ts';
import { startMovingAction } from './hold.ts';

/** Acts without waiting for any ending: in another mode and size, or for an even seed in regions. */
const playHastily = async (
  protocol: Protocol,
  seed: number,
  pick: RandomPicker,
): Promise<TestFreePlaySession> => {
  const isPlaced = seed % 2 === 0 && protocol.regionsParameter === undefined;
  const setup = isPlaced
    ? generateRandomPlacement(protocol, seed)
    : generateRandomSetup(protocol, pick);
  const play = await openFreePlay(protocol, undefined, setup);
  for (const act of [sendMainRequest, ...Array(pick([2, 3, 4])).fill(actAtRandom)]) {
    act(play, pick);
    play.settle();
    play.session.seekTo(play.run().nowMicros + milliseconds(pick([5, 60, 400])));
    play.settle();
  }
  return play;
};

/** Whether a request is still queued behind an earlier one of its client, and so has no result and no row. */
const isQueued = ({ operations }: Run, { atMicros, entries }: ScriptEntryGroup): boolean =>
  entries.some(({ intervention: { client } }) =>
    operations.some(
      (each) =>
        each.client === client && each.outcome === 'open' && each.invokedAtMicros < atMicros,
    ),
  );

/** Checks a cell against the ending and the rows of its run, with only what a link holds. */
const checkCell = (
  shown: Run,
  cell: MomentBandCell,
  snapPoint: JudgedSnapPoint,
  request: ScriptEntryGroup,
): void => {
  const { nowMicros: atMicros, protocol, scenario } = shown;
  const link = decodeLink(encodeLink({ scenario, atMicros, eventCount: null }, []).hash);
  const run = Run.start(protocol, link.scenario);
  run.advanceTo(atMicros);
  expect(run.fingerprint()).toBe(shown.fingerprint());
  const stop = episodeOfLastActionAt(run).stops.at(-1);
  const fates = requestFatesAtEnding(stop)
    .filter(({ request }) => snapPoint.requests.includes(request.id))
    .map((fate) => ({
      ...fate,
      result: {
        ...fate.result,
        label: toRequestResultRow(protocol, fate, allowedViolationsIn(run)).label,
      },
    }));
  const sentCount = isQueued(run, request) ? 0 : 1;
  expect(fates.length).toBeGreaterThanOrEqual(sentCount);
  if (snapPoint.violation)
    expect(run.broken.map(({ monitor }) => monitor.title)).toContain(snapPoint.violation.title);
  if (cell.label === 'Violated') expect(cell.detail).toContain(snapPoint.violation.title);
  else
    expect(cell.label, snapPoint.when).toBe(
      summariseEnding({
        allows: allowedViolationsIn(run),
        fates,
        condition: stop.ending.allClaims.at(-1),
      }).label,
    );
  expect(selectRowsOfMovedAction(historyEntriesOf(run), snapPoint).length).toBeGreaterThanOrEqual(
    1 + sentCount,
  );
};

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'labels each moment with the ending of its link, and puts the run back',
    { count: 2, cost: 40, regressions: regressionSeedsOf(protocol, 'movedRuns') },
    async (seeds) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(streamKey(seed, protocol.id));
        const { run, session, settle } = await playHastily(protocol, seed, pick);
        const { scenario } = run();
        const action = pick(listMovableActions(protocol, scenario));
        if (action === undefined) continue;
        const fingerprint = run().fingerprint();
        const filling = simulateActionAtEachMoment(
          protocol,
          structuredClone({ scenario, actionIndex: action.index }),
        );
        startMovingAction(session, action, filling);
        const ruler = await filling;
        const held = () => session.store.getState().held;
        const later = scenario.script.filter(({ atMicros }) => atMicros > action.atMicros);
        for (const cell of momentBandOf(ruler)) {
          const snapPoint = pick(cell.snapPoints);
          held().moveTo(ruler.snapPoints.indexOf(snapPoint));
          await vi.waitUntil(() => held().shown?.snapPoint === snapPoint, { interval: 5 });
          checkCell(run(), cell, snapPoint, action.request);
          expect(later.filter(({ atMicros }) => atMicros <= snapPoint.atMicros)).toEqual([]);
          if (snapPoint.omitted.length === 0)
            expect(run().scenario.script).toEqual(expect.arrayContaining(later));
        }
        if (held().index === ruler.ownIndex || pick([true, false])) held().putBack();
        else {
          held().keep();
          session.undo();
        }
        settle();
        expect(run().fingerprint()).toBe(fingerprint);
      }
    },
  );
};
