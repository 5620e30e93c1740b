/** Views that agree can all be wrong, so this test restarts a crashed server to see what it really has. */

import { expect, it } from 'vitest';
import { copiesWrittenByRequest, storedCopiesOf } from '../../narration/cluster.ts';
import { finalClaimsOf } from '../../narration/endings/final-state.ts';
import { loadedPhasesOf } from '../../narration/index.ts';
import { type JudgedSnapPoint, listMovableActions } from '../../narration/moments.ts';
import {
  hasTakenEffect,
  isCopyFromRequest,
  type RequestFateClaim,
  toRequestResultRow,
} from '../../narration/results.ts';
import { simulateActionAtEachMoment } from '../../narration/run-moments.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { isRead } from '../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { streamKey } from '../../sim/data/random.ts';
import { milliseconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { toggleCrash } from '../actions/commands.ts';
import { sendMainRequest } from '../testing/main-request.ts';
import { openFreePlay, type TestFreePlaySession } from '../testing/open-free-play.ts';
import { createRandomPicker, generateRandomSetup } from '../testing/walks.ts';
import { serverChipStateOf } from '../view/request-rows.ts';

const DOWNTIME_MICROS = milliseconds(500);

const hasCopy = (
  { protocol, world }: Run,
  node: NodeId,
  { request }: RequestFateClaim,
): boolean => {
  const copies = copiesWrittenByRequest(protocol, request.operation);
  return storedCopiesOf(protocol, world.node(node).state).copies.some((copy) =>
    isCopyFromRequest({ copies, request }, copy),
  );
};

const presentFateOf = (run: Run): RequestFateClaim | undefined =>
  finalClaimsOf(run, { ...loadedPhasesOf(run.protocol), horizonMicros: 1 }).fates.at(-1);

/** Whether a server came to hold the request in a step whose disk write never finished. */
const holdsByUnsavedStep = ({ protocol, records, scenario }: Run, node: NodeId): boolean => {
  const own = [...records].filter((each) => each.node === node);
  const begun = own.flatMap(({ atMicros, effects }) =>
    effects.flatMap(({ kind }) => (kind === 'persist' ? atMicros : [])),
  );
  const unsavedMicros = begun[own.filter(({ kind }) => kind === 'diskDone').length];
  if (unsavedMicros === undefined) return false;
  const earlier = Run.start(protocol, scenario, { monitors: false });
  // A fate looks one microsecond ahead.
  earlier.advanceTo(Math.max(0, unsavedMicros - 2));
  return !presentFateOf(earlier)?.result.holders?.running.includes(node);
};

/** Restarts the victim of one snap point, and lists what was said about it that proves false. */
const findFalseClaims = (protocol: Protocol, snapPoint: JudgedSnapPoint): readonly string[] => {
  const phases = loadedPhasesOf(protocol);
  const run = Run.start(protocol, snapPoint.scenario, { monitors: false });
  run.advanceTo(snapPoint.atMicros + DOWNTIME_MICROS);
  const node = run.world.nodeIds.find((id) => run.world.node(id).status === 'down');
  const said = presentFateOf(run);
  if (!node || !said || isRead(said.request.operation.kind)) return [];
  const hadCopy = hasCopy(run, node, said);
  // The row may mark a copy as lost with the server's memory, but that does not excuse an unsaved step.
  const isMarkedLost =
    serverChipStateOf(
      run,
      toRequestResultRow(protocol, said, () => false),
      node,
    ) === 'lost' && !holdsByUnsavedStep(run, node);
  run.intervene({ kind: 'restart', node });
  while (run.world.node(node).status === 'down') expect(run.stepForward()).not.toBeNull();
  const faults: string[] = [];
  if (said.result.holders?.crashed.includes(node) && !isMarkedLost) {
    const has = hadCopy
      ? hasCopy(run, node, said)
      : presentFateOf(run).result.holders?.running.includes(node);
    if (!has) faults.push(`${node} restarts without it.`);
  }
  const isCommitted =
    hasTakenEffect(said.result) || /\bcommitted/i.test(`${snapPoint.label} ${snapPoint.detail}`);
  if (said.request.operation.kind === 'transaction' && isCommitted) {
    const { result, text } = finalClaimsOf(run, phases).fates.at(-1);
    if (!hasTakenEffect(result)) faults.push(text);
  }
  return faults.map((fault) => `${snapPoint.when}: "${said.text}" But: ${fault}`);
};

const checkBand = async (play: TestFreePlaySession, crash: () => void): Promise<void> => {
  sendMainRequest(play);
  play.follow();
  crash();
  play.settle();
  const { protocol, scenario } = play.run();
  const [action] = listMovableActions(protocol, scenario);
  if (action === undefined) return;
  const { snapPoints } = await simulateActionAtEachMoment(protocol, {
    scenario,
    actionIndex: action.index,
  });
  expect(snapPoints.flatMap((snapPoint) => findFalseClaims(protocol, snapPoint))).toEqual([]);
};

export const tests: SharedTests = (protocol) => {
  it('restarts with what was said to survive, at every notch of the default crash', async () => {
    const play = await openFreePlay(protocol);
    await checkBand(play, () => toggleCrash(play.session));
  });

  randomSearch(
    'restarts with what was said to survive, for any server, mode and size',
    { count: 1, cost: 40, regressions: regressionSeedsOf(protocol, 'restarts') },
    async (seeds) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(streamKey(seed, protocol.id));
        const play = await openFreePlay(protocol, undefined, {
          ...generateRandomSetup(protocol, pick),
          seed,
        });
        const node = pick(play.run().world.nodeIds.filter(isServerId));
        await checkBand(play, () => play.session.interveneAll([{ kind: 'kill', node }]));
      }
    },
  );
};
