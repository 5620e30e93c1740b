/** Plays a long session of mixed actions, each followed by Result, as a user who tries things out. */

import { currentLeader } from '../../narration/cluster.ts';
import { actionsToSetDial, initialDialStrengthOf } from '../../narration/dial/strength.ts';
import { nextFaultRepair } from '../../narration/recovery/repair.ts';
import { isRead } from '../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { streamKey } from '../../sim/data/random.ts';
import { type Micros, milliseconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { arrangeToolbar } from '../actions/arrange-tools.ts';
import { healAll, sendNamedOperation } from '../actions/commands.ts';
import { partitionNodes, withAdjacentClients } from '../network/create-partition.ts';
import { presetPartitions, sidesWithRunningServer } from '../network/sides.ts';
import { openFreePlay, type TestFreePlaySession } from './open-free-play.ts';
import { createRandomPicker, generateRandomSetup, type RandomPicker } from './walks.ts';

/** An action whose ending the run now shows. */
export interface LongSessionAction {
  readonly run: Run;
  readonly kind: Kind | 'repair';
  /** The number of events before the action. */
  readonly fromEvent: number;
}

type Kind = keyof typeof ACTIONS;
type Act = (play: TestFreePlaySession, pick: RandomPicker) => unknown;

const LENGTHS = [8, 9, 10, 11, 12, 13, 14, 15];
const SLOW_DISKS = [400, 2_000].map(milliseconds);
const MAX_TRIES = 80;

const serversThatAre = ({ world }: Run, status: string): readonly NodeId[] =>
  world.nodeIds.filter((id) => isServerId(id) && world.node(id).status === status);

const slowServersOf = ({ interventions }: Run): readonly NodeId[] => {
  const latencies = new Map(
    interventions.flatMap(({ entry: { intervention: each } }) =>
      each.kind === 'setDisk' ? [[each.node, each.settings.latencyMicros?.[1] ?? 0]] : [],
    ),
  );
  return [...latencies].flatMap(([id, micros]) => (SLOW_DISKS.includes(micros) ? id : []));
};

const setDisks = (nodes: readonly NodeId[], micros: Micros): readonly Intervention[] =>
  nodes.map((node) => ({ kind: 'setDisk', node, settings: { latencyMicros: [micros, micros] } }));

/** Picks a running server, and the leader at least half of the time. */
const pickVictim = (run: Run, pick: RandomPicker): NodeId => {
  const up = serversThatAre(run, 'up');
  return pick([up.find((id) => id === currentLeader(run)?.id) ?? pick(up), pick(up)]);
};

const request =
  (isReading: boolean): Act =>
  ({ run, session }, pick) => {
    const { buttons } = arrangeToolbar(run());
    const named = isReading ? buttons.find(({ kind }) => isRead(kind)) : buttons[0];
    const sides = sidesWithRunningServer(run());
    const server =
      sides.length > 1
        ? pick(sides).target
        : pick([null, null, null, pick(serversThatAre(run(), 'up'))]);
    if (named) sendNamedOperation(run(), named, { client: null, server }, session);
  };

const stopServer =
  (kind: 'kill' | 'pause'): Act =>
  ({ run, session }, pick) =>
    session.intervene({ kind, node: pickVictim(run(), pick) });

const attendTo =
  (status: string, kind: 'restart' | 'resume' | 'wipeDisk'): Act =>
  ({ run, session }, pick) =>
    session.intervene({ kind, node: pick(serversThatAre(run(), status)) });

const ACTIONS = {
  write: request(false),
  read: request(true),
  crash: stopServer('kill'),
  pause: stopServer('pause'),
  restart: attendTo('down', 'restart'),
  wipe: attendTo('down', 'wipeDisk'),
  resume: attendTo('paused', 'resume'),
  partition: ({ run, session }, pick) => {
    const side = pick(presetPartitions(run(), null));
    if (side) partitionNodes(withAdjacentClients(new Set(side.servers), session), session);
  },
  dial: ({ run, session }, pick) => {
    const axis = pick(['loss', 'extraDelayMicros'] as const);
    session.interveneAll(
      actionsToSetDial(run(), { axis, ends: [] }, initialDialStrengthOf(run(), axis)),
    );
  },
  'slow disks': ({ run, session }, pick) => {
    const up = serversThatAre(run(), 'up');
    const majority = up.slice(-Math.ceil((up.length + 1) / 2));
    session.interveneAll(setDisks(pick([[pickVictim(run(), pick)], majority]), pick(SLOW_DISKS)));
  },
  'fast disks': ({ run, session }) =>
    session.interveneAll(setDisks(slowServersOf(run()), milliseconds(1))),
  heal: ({ session }) => healAll(session),
} satisfies Record<string, Act>;

const FAULTS: readonly Kind[] = ['crash', 'pause', 'partition', 'dial', 'slow disks'];

/** Favours a write after a fault, and a repair once there are two faults. */
const pickKind = (run: Run, last: Kind, pick: RandomPicker): Kind => {
  const { world } = run;
  const count = (status: string): number => serversThatAre(run, status).length;
  const [up, down, paused] = [count('up'), count('down'), count('paused')];
  const cut = Number(world.cutLinks().length > 0);
  const bad = Number(Boolean(world.badNetwork));
  const slow = Number(slowServersOf(run).length > 0);
  const mayWorsen = Number(up > 0 && down + paused + cut + bad + slow < 2);
  const weights: Record<Kind, number> = {
    write: up && (last === 'write' ? 2 : FAULTS.includes(last) ? 14 : 6),
    read: up && (last === 'read' ? 0 : 4),
    crash: up && 1 + 2 * mayWorsen,
    pause: 2 * mayWorsen,
    partition: cut ? 0 : 4 * mayWorsen,
    dial: 2 * mayWorsen,
    'slow disks': slow ? 0 : 3 * mayWorsen,
    restart: down && 5,
    wipe: down && 1,
    resume: paused && 5,
    heal: (cut || bad) && 5,
    'fast disks': slow && 3,
  };
  return pick(Object.entries(weights).flatMap(([kind, weight]) => Array(weight).fill(kind)));
};

/**
 * Takes 8 to 15 actions, repairs every fault and reads. An even seed plays in a random mode and size.
 *
 * @param onEnding is called at each action's ending
 */
export const playLongSession = async (
  protocol: Protocol,
  seed: number,
  onEnding: (step: LongSessionAction) => void,
  settings: Partial<Scenario> = {},
): Promise<Run> => {
  const pick = createRandomPicker(streamKey(seed, protocol.id));
  const setup = { ...(seed % 2 === 0 && generateRandomSetup(protocol, pick)), ...settings };
  const play = await openFreePlay(protocol, undefined, setup);
  const { run, session, settle } = play;
  const take = (kind: LongSessionAction['kind'], act: Act): boolean => {
    const { eventCount: fromEvent, scenario } = run();
    act(play, pick);
    settle();
    if (run().scenario.script.length === scenario.script.length) return false;
    session.skipToEnding();
    settle();
    onEnding({ run: run(), kind, fromEvent });
    return true;
  };
  let last: Kind = 'write';
  for (let left = pick(LENGTHS), tries = 0; left > 0 && tries < MAX_TRIES; tries++) {
    const kind: Kind = tries === 0 ? last : pickKind(run(), last, pick);
    if (take(kind, ACTIONS[kind])) [last, left] = [kind, left - 1];
  }
  if (slowServersOf(run()).length > 0) take('fast disks', ACTIONS['fast disks']);
  for (
    let repair = nextFaultRepair(run().world);
    repair !== null;
    repair = nextFaultRepair(run().world)
  ) {
    const { actions, label } = repair;
    if (!take('repair', () => session.interveneAll(actions)))
      throw new Error(`“${label}” was refused.`);
  }
  take('read', ACTIONS.read);
  return run();
};
