import { draw, randomInRange, withProbability } from '../data/random.ts';
import { noEffects } from '../machine/driver.ts';
import type { AnyEffect } from '../machine/effect.ts';
import type { ReplyMessage } from '../machine/wire.ts';
import type { NodeState } from '../run/record.ts';
import { InvariantError } from '../scenario/errors.ts';
import { cpuReadyMicros } from './costs.ts';
import { transmit } from './network.ts';
import type { DiskWrite, NodeRuntime, WorldState } from './state.ts';
import { cancelTimer, setTimer } from './timers.ts';

/** Applies a node's effects. Sends and replies wait for earlier disk writes. */
export const applyEffects = (
  world: WorldState,
  node: NodeRuntime,
  effects: readonly AnyEffect[],
  before: NodeState = node.state,
): void => {
  let waiting: AnyEffect[] | null = null;
  for (const effect of effects) {
    switch (effect.kind) {
      case 'send':
        if (node.writes.length > 0 && effect.waits !== false) break;
        transmit(world, node, effect.to, effect.message, effect.lateMicros);
        continue;
      case 'reply':
        if (node.writes.length > 0) break;
        answer(world, node, effect);
        continue;
      case 'setTimer':
        setTimer(world, node, effect.timer, effect.after);
        continue;
      case 'cancelTimer':
        cancelTimer(node, effect.timer);
        continue;
      case 'persist':
        if (waiting !== null) holdBack(world, node, waiting);
        waiting = null;
        beginWrite(world, node, effect.durable, before);
        continue;
      case 'note':
      case 'invoke':
      case 'complete':
        continue;
    }
    if (waiting === null) waiting = [effect];
    else waiting.push(effect);
  }
  if (waiting !== null) holdBack(world, node, waiting);
};

type Reply = Extract<AnyEffect, { readonly kind: 'reply' }>;

const answer = (world: WorldState, node: NodeRuntime, effect: Reply): void => {
  const { outcome, request, token } = effect;
  const message: ReplyMessage =
    token === undefined
      ? { type: 'reply', request, outcome }
      : { type: 'reply', request, outcome, token };
  transmit(world, node, request.client, message);
};

/** Sends a message or reply that no longer waits for the disk. */
const leave = (world: WorldState, node: NodeRuntime, effect: AnyEffect): void => {
  if (effect.kind === 'reply') answer(world, node, effect);
  else if (effect.kind === 'send')
    transmit(world, node, effect.to, effect.message, effect.lateMicros);
  else throw new InvariantError(`An effect of kind ${effect.kind} cannot leave a node.`);
};

/** Holds effects until the node's last pending disk write completes. */
const holdBack = (world: WorldState, node: NodeRuntime, effects: readonly AnyEffect[]): void => {
  const last = node.writes.at(-1);
  if (last === undefined) throw new InvariantError(`${node.id} has no disk write to wait for.`);
  last.held.push({ effects, operation: world.currentOperation });
};

/** Separates the random stream of write failures from that of write latencies. */
const FAILURE_STREAM = 0x7f4a7c15;

const beginWrite = (
  world: WorldState,
  node: NodeRuntime,
  durable: unknown,
  before: NodeState,
): void => {
  const { latencyMicros, failure, queue } = node.disk;
  if (latencyMicros[1] === 0 && failure === 0 && node.writes.length === 0) {
    node.durable = durable;
    return;
  }
  const earliest = node.writes.at(-1)?.dueMicros ?? 0;
  const count = node.diskDraws++;
  const took = randomInRange(draw(node.diskKey, count), latencyMicros);
  const startMicros = cpuReadyMicros(world, node);
  const write: DiskWrite = {
    startMicros,
    dueMicros: queue
      ? Math.max(earliest, startMicros) + took
      : Math.max(earliest, startMicros + took),
    durable,
    willStore:
      failure === 0 || !withProbability(draw(node.diskKey ^ FAILURE_STREAM, count), failure),
    held: [],
    before,
    cause: world.eventCount,
    operation: world.currentOperation,
  };
  node.writes.push(write);
  world.queue.push({
    kind: 'disk',
    dueMicros: write.dueMicros,
    order: world.order++,
    place: node.place,
  });
};

/** Completes the oldest disk write and releases the messages that waited for it. */
export const finishWrite = (world: WorldState, node: NodeRuntime): DiskWrite => {
  const write = node.writes.shift();
  if (write === undefined) throw new InvariantError(`${node.id} has no disk write to finish.`);
  if (write.willStore) node.durable = write.durable;
  for (const { effects, operation } of write.held) {
    world.currentOperation = operation;
    for (const effect of effects) leave(world, node, effect);
  }
  return write;
};

/** Returns the effects that waited for a disk write, in order. */
export const heldEffects = ({ held }: DiskWrite): readonly AnyEffect[] => {
  if (held.length > 1) return held.flatMap(({ effects }) => effects);
  return held[0]?.effects ?? noEffects;
};
