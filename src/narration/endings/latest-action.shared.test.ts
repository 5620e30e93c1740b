import { expect } from 'vitest';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { checkStop } from '../../session/testing/check-stop.ts';
import { sendMainRequest } from '../../session/testing/main-request.ts';
import { openFreePlay, type TestFreePlaySession } from '../../session/testing/open-free-play.ts';
import {
  createRandomPicker,
  generateRandomSetup,
  type RandomPicker,
} from '../../session/testing/walks.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { streamKey } from '../../sim/data/random.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { episodeOfLastActionAt } from '../index.ts';
import { resultWordOf } from '../model/report.ts';
import type { NarrationStop } from '../model/stop.ts';
import { describeWhatClusterCannotDo } from '../news/play-captions.ts';
import { headlineOf } from './headline.ts';
import { requestFatesAtEnding } from './rows.ts';

const REGRESSION_SEEDS = {
  'bracha-broadcast': [4],
  'byzantine-generals': [565_992_409],
  'cache-consistency': [565_992_396],
  casper: [5],
  leases: [565_992_397],
  'multi-raft': [591_946_199],
  pbft: [5],
  snapshot: [565_992_394],
  'total-order-multicast': [565_992_402],
};

const checkFiles = import.meta.glob('../../protocols/*/testing/claims.testing.ts');

/** Draws a fault of each kind at the running servers. There are none once only one is left. */
const drawFaults = (
  { run }: TestFreePlaySession,
  pick: RandomPicker,
): Record<string, readonly Intervention[]> => {
  const { world } = run();
  const up = world.nodeIds.filter((id) => isServerId(id) && world.node(id).status === 'up');
  const from = pick(up);
  const to = pick(up.filter((id) => id !== from));
  if (to === undefined) return {};
  return {
    crash: [{ kind: 'kill', node: from }],
    oneWay: [{ kind: 'cut', from, to }],
    bothWays: [
      { kind: 'cut', from, to },
      { kind: 'cut', from: to, to: from },
    ],
    partition: [{ kind: 'partition', groups: [[from]] }],
    lossy: [{ kind: 'setLink', settings: {}, betweenServers: { loss: 0.3 } }],
    slowLink: [{ kind: 'setLink', from, to, settings: { latencyMicros: [90_000, 110_000] } }],
  };
};

/** Checks that an action's caption gives no ability to a lone side with a cut link inside it. */
const checkAbility = ({ claim, text }: NarrationStop, { world }: Run): void => {
  const [side, other] = claim?.evidence?.kind === 'ability' ? claim.evidence.sides : [];
  const hasCut = world
    .cutLinks()
    .some(({ from, to }) => side?.nodes.includes(from) && side.nodes.includes(to));
  if (hasCut && side.isAble && !other) expect(text).not.toContain(side.phrase);
};

export const appliesTo = isRegistered;

export const tests: SharedTests = async (protocol) => {
  const { checks } =
    (await checkFiles[`../../protocols/${protocol.id}/testing/claims.testing.ts`]?.()) ?? {};

  randomSearch(
    'answers each of several faults truthfully',
    { count: 1, cost: 30, regressions: REGRESSION_SEEDS[protocol.id] },
    async (seeds) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(streamKey(seed, protocol.id));
        const captions: string[] = [];
        const check = (stop: NarrationStop, run: Run): void => {
          captions.push(headlineOf(stop));
          checkAbility(stop, run);
          if (stop.ending) checkStop(stop, run, checks);
          for (const fate of requestFatesAtEnding(stop))
            if (fate.request.outcome === 'open')
              expect(resultWordOf(fate)).not.toMatch(/^(will be )?(lost|discarded)/);
        };
        const play = await openFreePlay(protocol, check, generateRandomSetup(protocol, pick));
        try {
          play.follow();
          for (let count = 0; count < 3; count++) {
            const previous = play.stop();
            const { crash, oneWay, bothWays, partition } = drawFaults(play, pick);
            if (!crash) break;
            play.session.interveneAll(pick([crash, oneWay, bothWays, partition]));
            play.look();
            play.follow();
            // A fault that leaves no side able must not read as if nothing had happened.
            const inability = describeWhatClusterCannotDo(
              episodeOfLastActionAt(play.run()).stops[0],
            );
            if (count > 0 && inability && play.stop().text === previous.text)
              expect(previous.text.toLowerCase()).toContain(inability.toLowerCase());
          }
          sendMainRequest(play);
          play.follow();
        } catch (error) {
          error.message += `\n${captions.join('\n')}`;
          throw error;
        }
      }
    },
  );

  randomSearch(
    'tells no fault that a heal of the same instant ends',
    { count: 1, cost: 10 },
    async (seeds) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(streamKey(seed, protocol.id));
        const play = await openFreePlay(protocol);
        const draw = (): readonly Intervention[] => {
          const { crash: _, ...faults } = drawFaults(play, pick);
          return pick(Object.values(faults)) ?? [];
        };
        play.session.interveneAll([
          ...draw(),
          ...draw(),
          ...draw(),
          { kind: 'heal', resetsLinks: true },
        ]);
        // Heal leaves a loss that the setup has.
        const loss = play.run().scenario.network?.loss;
        const firstStop = loss
          ? `Any cut links heal, but not the lossy network (${100 * loss}% lost).`
          : 'The network heals.';
        const text = play.look();
        expect(text.slice(0, firstStop.length)).toBe(firstStop);
        expect(text.slice(firstStop.length)).toMatch(
          /^( All servers are running and connected\.)?( \d+ messages? (was|were) lost in a brief cut\.)?$/,
        );
      }
    },
  );
};
