import { expect, it } from 'vitest';
import { namedOperationsOf, operationForButton } from '../../narration/cluster.ts';
import { parseStoryActions } from '../../narration/experiments/experiment.ts';
import {
  episodeOfLastActionAt,
  listRunStops,
  loadNarrator,
  stopsAroundPosition,
} from '../../narration/index.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { streamKey } from '../../sim/data/random.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { clientIds, serverIds } from '../../sim/world/nodes.ts';
import { checkEndingReason } from '../testing/check-reason.ts';
import { createRandomPicker } from '../testing/walks.ts';
import releasedStops from './released-stops.json';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  const { scenario: usual } = freePlayOf(protocol);
  const [named] = namedOperationsOf(protocol);
  const servers = serverIds(usual);
  const withLoss = (loss: number) => ({ network: { ...usual.network, loss } });

  /** Takes some actions, and sends a request at 3 s. */
  const play = async (settings, actions: string, atMicros = seconds(1.5)): Promise<Run> => {
    await loadNarrator(protocol);
    const run = Run.start(protocol, { ...usual, ...settings });
    run.advanceTo(atMicros);
    for (const action of actions ? parseStoryActions(run, actions) : []) run.intervene(action);
    run.advanceTo(seconds(3));
    if (named)
      run.intervene({
        kind: 'operation',
        client: 'c1',
        operation: operationForButton(run, named, null),
      });
    return run;
  };

  const reasonOf = (run: Run) => {
    run.advanceTo(episodeOfLastActionAt(run).stops.at(-1).atMicros);
    const stop = stopsAroundPosition(run).find(({ ending }) => ending);
    expect(stop.ending.messageFault, stop.text).toBeDefined();
    checkEndingReason(stop, run);
    const { kind, recollection } = stop.ending.messageFault;
    // A count runs up to the ending, whose moment depends on the stops before it.
    return { kind, sentence: kind === 'count' ? '' : recollection };
  };

  // The file has the initial of each stop's type in 1.6.0. A lecture may hold a link to such a run.
  it.each(Object.entries(releasedStops[protocol.id] ?? {}))(
    'keeps the number and order of its stops on a bad network: %s',
    async (fault, initials) => {
      const run = await (fault === 'setup' ? play(withLoss(0.2), '') : play({}, fault));
      run.advanceTo(seconds(15));
      expect(
        listRunStops(run)
          .map(({ type }) => type[0])
          .join(''),
      ).toBe(initials);
    },
  );

  if (!named || servers.length < 2) return;

  randomSearch(
    'gives the same reason for a loss, however it was entered',
    { count: 1, cost: 30, regressions: regressionSeedsOf(protocol, 'lossReasons') },
    async (seeds) => {
      for (const seed of seeds) {
        const loss = createRandomPicker(streamKey(seed, protocol.id))([0.1, 0.3, 0.5]);
        const spare = clientIds(usual)
          .map((id) => `link ${id}>* *>${id} loss 0`)
          .join(', ');
        const reasonAfter = async (actions: string, setupLoss = 0) => {
          const run = await play({ seed, ...withLoss(setupLoss) }, actions, 0);
          return {
            ...reasonOf(run),
            isEarlyLoss: [
              ...run.records.between(
                0,
                run.interventions.findLast(({ atMicros }) => atMicros === 0).index,
              ),
            ].some(({ sent }) => sent.some(({ lossReason }) => lossReason)),
          };
        };
        const whole = await reasonAfter(`link servers loss ${loss}`);
        const links = servers.map((id) => `${id}>*`).join(' ');
        expect(await reasonAfter(`link ${links} loss ${loss}, ${spare}`)).toEqual(whole);
        const ofSetup = await reasonAfter(spare, loss);
        // Only Setup can lose a message that a server sends before the first action, which makes another run.
        if (!ofSetup.isEarlyLoss) expect(ofSetup).toEqual(whole);
      }
    },
  );

  randomSearch(
    'gives a reason for a request on bad links of any strength',
    { count: 2, cost: 10 },
    async (seeds) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(streamKey(seed, protocol.id));
        const one = pick(servers);
        const links = pick([
          '*>*',
          `${one}>* *>${one}`,
          `${one}<>${pick(servers.filter((id) => id !== one))}`,
        ]);
        const fault = pick([
          `loss ${pick([20, 50, 80])}%`,
          `latency 10 ms to ${pick([100, 300, 1_000])} ms`,
        ]);
        reasonOf(await play({ seed }, `link ${links} ${fault}`));
      }
    },
  );
};
