import { draw, randomInRange } from '../data/random.ts';
import type { ExponentialWait, Micros, MicrosRange } from '../data/time.ts';
import { sampleDistribution } from '../scenario/distributions.ts';
import type { NodeRuntime, Timer, WorldState } from './state.ts';

/**
 * Sets a timer on the node's clock. A postponed timer reuses its queued event, because heartbeats
 * postpone election timers thousands of times.
 */
export const setTimer = (
  world: WorldState,
  node: NodeRuntime,
  name: string,
  after: Micros | MicrosRange | ExponentialWait,
): void => {
  const span = typeof after === 'number' ? after : drawnSpan(node, after);
  const { jitterMicros } = world.scenario;
  const late =
    jitterMicros === undefined
      ? 0
      : randomInRange(draw(node.timerKey ^ JITTER_STREAM, node.jitterDraws++), jitterMicros);
  const firesAtMicros = world.nowMicros + worldSpan(span, node.clockRate) + late;
  schedule(world, node, name, {
    setAtMicros: world.nowMicros,
    firesAtMicros,
    cause: world.eventCount,
    operation: world.currentOperation,
  });
};

/** Separates the random stream of jitter from that of timer delays. */
const JITTER_STREAM = 0x2545f491;

const drawnSpan = (node: NodeRuntime, after: MicrosRange | ExponentialWait): Micros => {
  const bits = draw(node.timerKey, node.timerDraws++);
  return 'meanMicros' in after
    ? Math.max(1, sampleDistribution(bits, 'exponential', after.meanMicros))
    : randomInRange(bits, after);
};

/** Converts a span of local time to whole microseconds of world time. Only a span of zero takes no time. */
const worldSpan = (span: Micros, clockRate: number): Micros =>
  span === 0 ? 0 : Math.max(1, Math.round(span / clockRate));

/** A stopped timer has no queued event. Any that it had is skipped. */
const STOPPED = { queuedOrder: -1, queuedMicros: 0 } as const;

/** Returns a timer as it stands now. A stopped one has the time left that it had when it stopped. */
export const withTimeLeft = ({ nowMicros, standstill }: WorldState, timer: Timer): Timer => {
  if (standstill === null || timer.queuedOrder >= 0) return timer;
  const { firesAtMicros, setAtMicros } = timer;
  const stoodMicros = Math.max(0, nowMicros - Math.max(standstill.sinceMicros, setAtMicros));
  return {
    ...timer,
    setAtMicros: setAtMicros + stoodMicros,
    firesAtMicros: firesAtMicros + stoodMicros,
  };
};

/** Stops every timer that is not yet due. */
export const stopTimers = ({ nodes, nowMicros }: WorldState): void => {
  for (const { timers } of nodes)
    for (const [name, timer] of timers)
      if (timer.firesAtMicros > nowMicros) timers.set(name, { ...timer, ...STOPPED });
};

const listStopped = (world: WorldState) =>
  world.nodes.flatMap((node) =>
    [...node.timers]
      .filter(([, { queuedOrder }]) => queuedOrder < 0)
      .map(([name, timer]) => ({ name, node, timer: withTimeLeft(world, timer) })),
  );

/** Lets the stopped timers run until a time, or with null for good. */
export const runTimers = (world: WorldState, untilMicros: Micros | null): void => {
  const stopped = listStopped(world);
  world.standstill &&=
    untilMicros === null ? null : { ...world.standstill, sinceMicros: untilMicros };
  for (const { name, node, timer } of stopped) schedule(world, node, name, timer);
};

/** Returns when the first stopped timer of a running node would fire, or null if there is none. */
export const nextTimerMicros = (world: WorldState): Micros | null => {
  const times = listStopped(world)
    .filter(({ node }) => node.status === 'up')
    .map(({ timer }) => timer.firesAtMicros);
  return times.length === 0 ? null : Math.min(...times);
};

/** Schedules a timer, reusing its queued event if that is due early enough. */
export const schedule = (
  world: WorldState,
  node: NodeRuntime,
  name: string,
  timer: Pick<Timer, 'setAtMicros' | 'firesAtMicros' | 'cause' | 'operation'>,
): void => {
  const known = node.timers.get(name);
  const { setAtMicros, firesAtMicros, cause, operation } = timer;
  const { timers } = node;
  if (world.standstill && firesAtMicros > Math.max(world.nowMicros, world.standstill.sinceMicros)) {
    timers.set(name, { setAtMicros, firesAtMicros, cause, operation, ...STOPPED });
    return;
  }
  if (
    known !== undefined &&
    known.queuedOrder >= 0 &&
    known.queuedMicros <= firesAtMicros &&
    known.queuedMicros >= world.nowMicros
  ) {
    timers.set(name, {
      setAtMicros,
      firesAtMicros,
      cause,
      operation,
      queuedOrder: known.queuedOrder,
      queuedMicros: known.queuedMicros,
    });
    return;
  }
  startTimer(world, node, name, timer);
};

/** Queues a new event for a timer, due at its firing time. */
export const startTimer = (
  world: WorldState,
  node: NodeRuntime,
  name: string,
  {
    setAtMicros,
    firesAtMicros,
    cause,
    operation,
  }: Pick<Timer, 'setAtMicros' | 'firesAtMicros' | 'cause' | 'operation'>,
): void => {
  const order = world.order++;
  node.timers.set(name, {
    setAtMicros,
    firesAtMicros,
    cause,
    operation,
    queuedOrder: order,
    queuedMicros: firesAtMicros,
  });
  world.queue.push({
    kind: 'timer',
    dueMicros: firesAtMicros,
    order,
    place: node.place,
    timer: name,
    byHand: false,
  });
};

/** Makes a running timer fire now. */
export const fireNow = (world: WorldState, node: NodeRuntime, name: string, timer: Timer): void => {
  const order = world.order++;
  node.timers.set(name, {
    ...withTimeLeft(world, timer),
    // Its cause is this event, not the one that set it.
    cause: world.eventCount,
    firesAtMicros: world.nowMicros,
    queuedOrder: order,
    queuedMicros: world.nowMicros,
  });
  world.queue.push({
    kind: 'timer',
    dueMicros: world.nowMicros,
    order,
    place: node.place,
    timer: name,
    byHand: true,
  });
};

/** Cancels a timer. Its queued event is skipped. */
export const cancelTimer = (node: NodeRuntime, name: string): void => {
  node.timers.delete(name);
};

/** Changes a node's clock rate. Running timers keep their remaining local time. */
export const changeClockRate = (world: WorldState, node: NodeRuntime, rate: number): void => {
  const { nowMicros, standstill } = world;
  // Stopped timers must count from now, before they are scaled.
  if (standstill) runTimers(world, Math.max(nowMicros, standstill.sinceMicros));
  const showed =
    node.clockShowedMicros + Math.floor((nowMicros - node.clockSetAtMicros) * node.clockRate);
  const before = node.clockRate;
  node.clockShowedMicros = showed;
  node.clockSetAtMicros = nowMicros;
  node.clockRate = rate;
  for (const [name, timer] of [...node.timers]) {
    const left = Math.max(0, timer.firesAtMicros - nowMicros) * before;
    schedule(world, node, name, { ...timer, firesAtMicros: nowMicros + worldSpan(left, rate) });
  }
};
