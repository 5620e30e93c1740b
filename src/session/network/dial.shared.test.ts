import { expect } from 'vitest';
import { clusterMembersOf, currentLeader, namedOperationsOf } from '../../narration/cluster.ts';
import { captionOfStop, episodeOfLastActionAt } from '../../narration/index.ts';
import { firstSentenceOf } from '../../narration/model/claim.ts';
import { harmOfClaim } from '../../narration/results.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { sendRequestStep } from '../free-play/suggest-action.ts';
import { performFreePlayStep } from '../free-play/take-step.ts';
import { describeSetupChange } from '../setup/describe-change.ts';
import { generateRandomPlacement } from '../testing/draw-placement.ts';
import { suggestedMainAction } from '../testing/offered-step.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { startNetworkDial } from './start-dial.ts';

export const appliesTo = (protocol) => isRegistered(protocol) && protocol.operations.length > 0;

const REMEDIES = ['remedy', 'repair', 'reset'];
/** An ending's own advice, such as a request to another server, may come before the remedy. */
const MAX_PRESSES = 4;

/** Applies a first strength, sends a request, follows the main button to its remedy, and sends another. */
const walk = async (protocol, settings, axis, scope) => {
  const { run, session, settle } = await openFreePlay(protocol, undefined, settings);
  const { servers } = clusterMembersOf(run().world);
  const told = [`seed ${settings.seed}`];
  const finish = () => {
    settle();
    session.skipToEnding();
    settle();
    expect(session.store.getState().actionError, told.join('\n')).toBeNull();
    const stop = episodeOfLastActionAt(run()).stops.at(-1);
    told.push(captionOfStop(stop, run()));
    return stop.ending;
  };
  const take = (step) => {
    told.push(`> ${step.name ?? step.kind}`);
    performFreePlayStep(session, step);
    session.pressPause();
    return finish();
  };
  const leader = currentLeader(run())?.id ?? servers[0];
  const ends = [leader, servers.find((id) => id !== leader)].slice(0, scope);
  startNetworkDial(session, { axis, ends });
  finish();
  take(sendRequestStep(run()));
  let step = null;
  for (let press = 0; press < MAX_PRESSES && !REMEDIES.includes(step?.kind); press++) {
    step = suggestedMainAction(run());
    take(step);
  }
  expect(REMEDIES, told.join('\n')).toContain(step.kind);
  if (step.kind === 'remedy') {
    const { after, atEnding } = describeSetupChange(protocol, session.store.getState().setupChange);
    expect(atEnding).toContain('The price');
    expect(after).not.toContain('region');
    expect(run().world.badNetwork.extraDelayMicros).toBeGreaterThan(0);
  }
  let { claims, messageFault } = take(sendRequestStep(run()));
  const hasFailed = () => run().operations.at(-1).outcome !== 'ok';
  // Heal leaves the setup's own loss, which can take any request. The caption then names the lost message.
  const isLostAgain = () => run().scenario.network?.loss && messageFault?.kind === 'messages';
  for (let press = 0; press < MAX_PRESSES && hasFailed() && isLostAgain(); press++)
    ({ claims, messageFault } = take(sendRequestStep(run())));
  // Nor does it reopen an aborted transaction, so the user follows the caption.
  if (told.at(-1).includes('so begin a new transaction')) {
    const begin = namedOperationsOf(protocol).find(({ kind }) => kind === 'begin()');
    take(sendRequestStep(run(), null, begin));
    ({ claims } = take(sendRequestStep(run())));
  }
  const last = run().operations.at(-1);
  const fate = claims.find(({ request }) => request?.id === last.id);
  const isServed = last.outcome === 'ok' && !(fate && harmOfClaim(fate) === 'damage');
  // Heal cannot undo what the network has already done, but the caption must then name that.
  const obstacle = claims.find((each) => !each.request && harmOfClaim(each));
  const isExplained =
    step.kind === 'repair' &&
    obstacle !== undefined &&
    told.at(-1).includes(firstSentenceOf(obstacle));
  expect(isServed || isExplained, told.join('\n')).toBe(true);
};

export const tests: SharedTests = (protocol) => {
  for (const axis of ['extraDelayMicros', 'loss'])
    for (const isPlaced of protocol.regionsParameter ? [false] : [false, true])
      randomSearch(
        `serves a request after the remedy for the first ${axis === 'loss' ? axis : 'delay'}${isPlaced ? ', with regions' : ''}`,
        { count: 1, cost: 20, regressions: regressionSeedsOf(protocol, 'remedies') },
        async (seeds) => {
          // Seed 1 turns the whole network's dial, 2 the leader's, and 3 one link's.
          for (const seed of seeds)
            await walk(
              protocol,
              isPlaced ? generateRandomPlacement(protocol, seed) : { seed },
              axis,
              (seed + 2) % 3,
            );
        },
      );
};
