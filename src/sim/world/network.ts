import { type NodeId, type OperationId, operationIdOf } from '../data/identifiers.ts';
import { draw, randomInRange, streamKey, withProbability } from '../data/random.ts';
import type { Micros } from '../data/time.ts';
import type { WireMessage } from '../machine/effect.ts';
import { type ReplyMessage, type RequestMessage, reservedTypeError } from '../machine/wire.ts';
import type { LossReason } from '../run/record.ts';
import { degradeLink } from '../scenario/degradation.ts';
import { sampleDistribution } from '../scenario/distributions.ts';
import { isSwitchedOn } from '../scenario/engine-switches.ts';
import { InvariantError } from '../scenario/errors.ts';
import type { LinkSettings } from '../scenario/intervention.ts';
import { defaultLinkSettings, latencyByRegion } from '../scenario/scenario.ts';
import { PASSAGE_MICROS, passes } from './by-hand.ts';
import { chargeSend } from './costs.ts';
import { hasImpossibleState } from './impossible-state.ts';
import {
  getNode,
  type LinkState,
  type NodeRuntime,
  type QueuedMessage,
  type WorldState,
} from './state.ts';

/** Each message has eight draws reserved in its link's random stream. */
const DRAWS_PER_MESSAGE = 8;
const LATENCY_DRAW = 0;
const LOSS_DRAW = 1;
const LOSS_POINT_DRAW = 2;
const REORDERING_DRAW = 3;
const HELD_BACK_DRAW = 4;
const DUPLICATION_DRAW = 5;
const DUPLICATE_LATENCY_DRAW = 6;

/** Returns the directed link between two nodes, creating it on first use. */
export const linkBetween = (world: WorldState, from: NodeRuntime, to: NodeRuntime): LinkState => {
  const known = from.links[to.place];
  if (known !== undefined) return known;
  const link: LinkState = {
    key: streamKey(world.scenario.seed, `link ${from.id}>${to.id}`),
    sequence: 0,
    lastArrivalMicros: 0,
    hasGap: false,
    cut: false,
    settings: settingsBetween(world, from.id, to.id),
  };
  from.links[to.place] = link;
  return link;
};

/** Returns a link's initial settings: the shared ones, with the latency between its regions. */
const settingsBetween = (world: WorldState, from: NodeId, to: NodeId): LinkSettings => {
  const { regions } = world.scenario;
  const latencyMicros =
    regions === undefined || world.areRegionsOverruled
      ? undefined
      : latencyByRegion(regions, from, to);
  return latencyMicros === undefined
    ? world.linkDefaults
    : { ...world.linkDefaults, latencyMicros };
};

const drawLatency = (
  bits: number,
  { latencyMicros, spread }: Pick<LinkSettings, 'latencyMicros' | 'spread'>,
): Micros =>
  spread === undefined || spread === 'even'
    ? randomInRange(bits, latencyMicros)
    : latencyMicros[0] + sampleDistribution(bits, spread, latencyMicros[1] - latencyMicros[0]);

/** Notes that a message has left its link before its time. Revision 1 of the engine lets later ones wait for it. */
export const markGap = (world: WorldState, { from, toPlace }: QueuedMessage): void => {
  const link = getNode(world, from)?.links[toPlace];
  if (link && isSwitchedOn(world.scenario, 'closesGaps')) link.hasGap = true;
};

const closeGap = (world: WorldState, link: LinkState, from: NodeId, to: NodeId): void => {
  let lastMicros = 0;
  for (const item of [...world.queue.items(), ...(getNode(world, to)?.inbox ?? [])]) {
    if (item.kind !== 'message' || item.from !== from || item.to !== to) continue;
    if (item.diesAtMicros === null && item.arrivesAtMicros <= link.lastArrivalMicros)
      lastMicros = Math.max(lastMicros, item.arrivesAtMicros);
  }
  link.lastArrivalMicros = lastMicros;
  link.hasGap = false;
};

/** Sends a message, drawing its latency, loss, reordering and duplication. On a cut link it is lost halfway. */
export const transmit = (
  world: WorldState,
  from: NodeRuntime,
  toId: NodeId,
  message: WireMessage,
  lateMicros: Micros = 0,
): void => {
  const to = getNode(world, toId);
  if (to === undefined || to === from) {
    if (hasImpossibleState(world)) return;
    throw new InvariantError(
      `${from.id} sends ${message.type} to ${toId}, which is ${to === from ? 'itself' : 'no node'}.`,
    );
  }
  const link = linkBetween(world, from, to);
  const { key } = link;
  const settings =
    from.kind === 'server' && to.kind === 'server'
      ? degradeLink(link.settings, world.degradation)
      : link.settings;
  const { nowMicros } = world;
  link.sequence += 1;
  const { sequence } = link;
  const firstDraw = sequence * DRAWS_PER_MESSAGE;
  const latency = world.standstill
    ? PASSAGE_MICROS
    : drawLatency(draw(key, firstDraw + LATENCY_DRAW), settings);
  const departsAtMicros = chargeSend(world, from, message);
  let arrivesAtMicros = departsAtMicros + latency;
  let diesAtMicros: Micros | null = null;
  let lossReason: LossReason | null = null;

  if (link.cut) {
    diesAtMicros = departsAtMicros + Math.max(1, Math.floor(latency / 2));
    lossReason = 'cut';
  } else if (
    settings.loss > 0 &&
    withProbability(draw(key, firstDraw + LOSS_DRAW), settings.loss)
  ) {
    diesAtMicros =
      departsAtMicros + randomInRange(draw(key, firstDraw + LOSS_POINT_DRAW), [1, latency]);
    lossReason = 'loss';
  } else if (lateMicros > 0) {
    arrivesAtMicros += lateMicros;
  } else if (
    settings.reordering > 0 &&
    withProbability(draw(key, firstDraw + REORDERING_DRAW), settings.reordering)
  ) {
    arrivesAtMicros += randomInRange(draw(key, firstDraw + HELD_BACK_DRAW), [
      1,
      3 * settings.latencyMicros[1],
    ]);
  } else {
    // A message takes longer than its link's latency only behind one that is still in flight.
    if (link.hasGap && link.lastArrivalMicros > departsAtMicros + settings.latencyMicros[1])
      closeGap(world, link, from.id, toId);
    if (arrivesAtMicros < link.lastArrivalMicros) arrivesAtMicros = link.lastArrivalMicros;
    link.lastArrivalMicros = arrivesAtMicros;
  }

  const operation = isAboutOperation(message) ? operationOf(message) : world.currentOperation;
  const sent: QueuedMessage = {
    kind: 'message',
    dueMicros: diesAtMicros ?? arrivesAtMicros,
    order: world.order++,
    from: from.id,
    to: toId,
    toPlace: to.place,
    sequence,
    copy: 0,
    message,
    sentAtMicros: nowMicros,
    arrivesAtMicros,
    diesAtMicros,
    lossReason,
    cause: world.eventCount,
    operation,
  };
  const item = departsAtMicros === nowMicros ? sent : { ...sent, departsAtMicros };
  enqueue(world, item);

  const { fingerprint } = world;
  fingerprint.number(from.place * 4096 + to.place);
  fingerprint.number(arrivesAtMicros);
  fingerprint.message(message);

  if (
    settings.duplication > 0 &&
    diesAtMicros === null &&
    withProbability(draw(key, firstDraw + DUPLICATION_DRAW), settings.duplication)
  ) {
    const dueMicros =
      arrivesAtMicros + drawLatency(draw(key, firstDraw + DUPLICATE_LATENCY_DRAW), settings);
    const order = world.order++;
    enqueue(world, { ...item, dueMicros, order, copy: 1, arrivesAtMicros: dueMicros });
  }
};

const isAboutOperation = (message: WireMessage): message is RequestMessage | ReplyMessage =>
  message.type === 'request' || message.type === 'reply';

/** Returns the operation of a request or reply. A server's own message of such a type names none. */
const operationOf = ({ request, type }: RequestMessage | ReplyMessage): OperationId => {
  if (request === undefined || request === null) throw reservedTypeError(type);
  return operationIdOf(request);
};

const enqueue = (world: WorldState, sent: QueuedMessage): void => {
  const item: QueuedMessage = passes(world, sent) ? { ...sent, isTold: true } : sent;
  world.queue.push(item);
  if (world.onRecord !== null) world.sent[world.sentCount++] = item;
};

/** Cuts one direction. Returns the messages in flight that it destroys. */
export const cutLink = (
  world: WorldState,
  from: NodeRuntime,
  to: NodeRuntime,
): readonly QueuedMessage[] => {
  linkBetween(world, from, to).cut = true;
  return destroyMessages(
    world,
    (item) => item.from === from.id && item.to === to.id && item.diesAtMicros === null,
    'cut',
  );
};

/** Removes messages from their links and returns them as lost. */
export const destroyMessages = (
  world: WorldState,
  dies: (item: QueuedMessage) => boolean,
  reason: LossReason,
): readonly QueuedMessage[] =>
  world.queue
    .remove((item) => item.kind === 'message' && dies(item))
    .flatMap((item) => {
      if (item.kind !== 'message') return [];
      markGap(world, item);
      return { ...item, diesAtMicros: world.nowMicros, lossReason: reason };
    });

/** Empties a crashed node's CPU and uplink queues, and returns the messages that had not left yet. */
export const discardUnsent = (world: WorldState, node: NodeRuntime): readonly QueuedMessage[] => {
  node.cpuFreeAtMicros = 0;
  node.uplinkFreeAtMicros = 0;
  const unsent = destroyMessages(
    world,
    ({ departsAtMicros = 0, from }) => from === node.id && departsAtMicros > world.nowMicros,
    'sender-down',
  );
  // Messages sent after a restart must not queue behind the discarded ones.
  for (const { arrivesAtMicros, toPlace } of unsent) {
    const link = node.links[toPlace];
    if (link !== undefined)
      link.lastArrivalMicros = Math.min(link.lastArrivalMicros, arrivesAtMicros);
  }
  return unsent;
};

/** Changes the settings of matching links, including those that are created later. */
export const changeLinks = (
  world: WorldState,
  from: NodeRuntime | null,
  to: NodeRuntime | null,
  settings: Partial<LinkSettings>,
): void => {
  if (from === null && to === null) {
    world.linkDefaults = { ...world.linkDefaults, ...settings };
    if (settings.latencyMicros !== undefined) world.areRegionsOverruled = true;
    for (const node of world.nodes) {
      for (const link of node.links) {
        if (link !== undefined) link.settings = { ...link.settings, ...settings };
      }
    }
    return;
  }
  for (const sender of from === null ? world.nodes : [from]) {
    for (const receiver of to === null ? world.nodes : [to]) {
      if (sender === receiver) continue;
      const link = linkBetween(world, sender, receiver);
      link.settings = { ...link.settings, ...settings };
    }
  }
};

/** Gives every link the scenario's settings again. Messages in flight keep the delay or loss that they have drawn. */
export const resetLinks = (world: WorldState): void => {
  world.linkDefaults = { ...defaultLinkSettings, ...world.scenario.network };
  world.areRegionsOverruled = false;
  world.degradation = undefined;
  world.linkChanges = [];
  for (const from of world.nodes)
    for (const to of world.nodes) {
      const link = from.links[to.place];
      if (link !== undefined) link.settings = settingsBetween(world, from.id, to.id);
    }
};
