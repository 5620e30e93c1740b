import { namedOperationsOf, operationForButton } from '../../narration/cluster/named-operations.ts';
import { loadNarrator } from '../../narration/index.ts';
import { nextFaultRepair } from '../../narration/recovery/repair.ts';
import { setupVariantsOf, validClusterSizesOf } from '../../narration/setup/modes.ts';
import { changeSetup, isSetupChangeValid } from '../../narration/setup/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { streamKey } from '../../sim/data/random.ts';
import type { FreePlayExperiment } from '../../sim/protocol/free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { sendOperation } from '../actions/commands.ts';
import { sendDefaultRead, sendDefaultWrite } from '../actions/instant-requests.ts';
import { performExperimentTurn, startExperiment } from '../free-play/actions.ts';
import { openFreePlay, type StopListener, type TestFreePlaySession } from './open-free-play.ts';

const ACTIONS_PER_WALK = 6;
/** A walk's cluster has at most this many servers more or fewer than usual. */
const MAX_SIZE_CHANGE = 2;

/** Takes an experiment's remaining turns, and follows each to its ending. */
const finishExperiment = ({ follow, look, session, stop }: TestFreePlaySession): void => {
  if (stop()?.turn === undefined) follow();
  for (let turn = stop()?.turn; turn !== undefined; turn = stop()?.turn) {
    performExperimentTurn(session, turn);
    if (session.store.getState().actionError !== null) return;
    look();
    follow();
  }
};

const begin = (play: TestFreePlaySession, experiment: FreePlayExperiment): void => {
  startExperiment(play.session, experiment, true);
  play.settle();
  play.look();
};

/** Follows an experiment with Next and "Do it for me". */
export const walkExperiment = async (
  protocol: Protocol,
  experiment: FreePlayExperiment,
  onStop: StopListener,
  setup: Partial<Scenario> = {},
): Promise<TestFreePlaySession> => {
  const play = await openFreePlay(protocol, onStop, setup);
  begin(play, experiment);
  finishExperiment(play);
  return play;
};

/** Follows a write, a read, a crash, a partition and their repairs, each to its ending. */
export const walkToolbar = async (
  protocol: Protocol,
  onStop: StopListener,
): Promise<TestFreePlaySession> => {
  const play = await openFreePlay(protocol, onStop);
  const { follow, look, run, session } = play;
  follow();
  const steps: readonly (() => unknown)[] = [
    () => sendDefaultWrite(undefined, session),
    () => sendDefaultRead(undefined, session),
    () => session.intervene({ kind: 'kill', node: 'n1' }),
    () => session.intervene({ kind: 'restart', node: 'n1' }),
    () =>
      session.intervene({
        kind: 'partition',
        groups: [run().scenario.clients.length > 0 ? ['n1', 'c1'] : ['n1']],
      }),
    () => sendDefaultWrite({ client: null, server: 'n1' }, session),
    () => sendDefaultWrite({ client: null, server: 'n2' }, session),
    () => session.intervene({ kind: 'heal' }),
  ];
  for (const step of steps) {
    const { length } = run().scenario.script;
    step();
    if (run().scenario.script.length > length) look();
    follow();
  }
  return play;
};

export type RandomPicker = <Item>(items: readonly Item[]) => Item;

export const createRandomPicker = (seed: number): RandomPicker => {
  let state = Math.imul(seed, 0x9e3779b1);
  return <Item>(items: readonly Item[]): Item => {
    state = (Math.imul(state ^ (state >>> 15), 1_664_525) + 1_013_904_223) >>> 0;
    return items[Math.floor((state / 2 ** 32) * items.length)] as Item;
  };
};

export const actAtRandom = ({ run, session }: TestFreePlaySession, pick: RandomPicker): void => {
  const { protocol, world } = run();
  const servers = world.nodeIds.filter(isServerId);
  const up = servers.filter((id) => world.node(id).status === 'up');
  const down = servers.filter((id) => world.node(id).status === 'down');
  const named = namedOperationsOf(protocol);
  if (named.length > 0 && up.length > 0 && pick([true, true, false, false, false])) {
    const server = pick([null, pick(up)]);
    const operation = operationForButton(run(), pick([...named.slice(0, 1), ...named]), server);
    sendOperation(run(), operation, { client: null, server }, 'stage', session);
    return;
  }
  const from = pick(servers);
  const to = pick(servers.filter((id) => id !== from));
  const side = world.nodeIds.filter((id) => id === from || (id !== to && pick([true, false])));
  const choices: Intervention[][] = [
    [{ kind: 'partition', groups: [side, world.nodeIds.filter((id) => !side.includes(id))] }],
    [
      { kind: 'cut', from, to },
      { kind: 'cut', from: to, to: from },
    ],
  ];
  for (const _ of up.slice(0, 2)) choices.push([{ kind: 'kill', node: pick(up) }]);
  if (down.length > 0)
    choices.push([{ kind: 'restart', node: pick(down) }], [{ kind: 'restart', node: pick(down) }]);
  if (world.cutLinks().length > 0) choices.push([{ kind: 'heal' }], [{ kind: 'heal' }]);
  session.interveneAll(pick(choices));
};

/** Draws a mode and a size, each of which may be the usual one. */
export const generateRandomSetup = (protocol: Protocol, pick: RandomPicker): Scenario => {
  const { scenario: usual } = freePlayOf(protocol);
  const variant = pick([undefined, ...setupVariantsOf(protocol, usual)]);
  const scenario = changeSetup(protocol, usual, variant?.changes ?? {});
  const sizes = validClusterSizesOf(protocol, scenario).filter(
    (nodes) =>
      nodes > 1 &&
      Math.abs(nodes - usual.nodes) <= MAX_SIZE_CHANGE &&
      isSetupChangeValid(protocol, scenario, { nodes }),
  );
  return changeSetup(protocol, scenario, { nodes: pick(sizes) });
};

const takeActions = (play: TestFreePlaySession, pick: RandomPicker, count: number): void => {
  for (let taken = 0; taken < count; taken++) {
    const presses = pick([0, 1, 2, 3, null, null]);
    if (presses === null) play.follow();
    for (let left = presses ?? 0; left > 0 && !play.stop()?.ending; left--) play.next();
    play.letStart();
    actAtRandom(play, pick);
    play.look();
  }
};

const repairFaults = ({ follow, look, run, session }: TestFreePlaySession): void => {
  follow();
  for (
    let repair = nextFaultRepair(run().world);
    repair !== null;
    repair = nextFaultRepair(run().world)
  ) {
    if (!session.interveneAll(repair.actions)) throw new Error(`“${repair.label}” was refused.`);
    look();
    follow();
  }
};

/**
 * Takes random toolbar actions in a random mode and size, at endings and between phases, and then repairs the
 * faults. By turns, a seed plays freely, switches a rule off, or interferes with an experiment and continues after it.
 */
export const walkAtRandom = async (
  protocol: Protocol,
  seed: number,
  onStop: StopListener,
  drawsSetup = true,
  setup: Partial<Scenario> = {},
): Promise<TestFreePlaySession> => {
  // Without this, protocols of one size would all take the same actions.
  const pick = createRandomPicker(drawsSetup ? streamKey(seed, protocol.id) : seed);
  const rules = protocol.rules.map(({ id }) => id);
  const isExperiment = seed % 3 === 0;
  const play = await openFreePlay(protocol, onStop, {
    ...setup,
    ...(drawsSetup && generateRandomSetup(protocol, pick)),
    ...(seed % 3 === 2 && rules.length > 0 && { rulesOff: [pick(rules)] }),
  });
  if (isExperiment) {
    const { experiments } = await loadNarrator(protocol);
    begin(play, pick(experiments.filter(({ placement }) => !placement || isPlaced(setup))));
    takeActions(play, pick, pick([1, 2]));
    finishExperiment(play);
  }
  takeActions(play, pick, isExperiment ? 2 : ACTIONS_PER_WALK);
  repairFaults(play);
  return play;
};
