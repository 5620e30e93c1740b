import type { Operation } from '../../sim/clients/operation.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import { milliseconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Intervention, InterventionKind } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { defaultWorkloadKinds } from '../../sim/scenario/workload-kinds.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { randomProcessEvents } from './process-events.ts';

const MOST_EVENTS = 250;
const UNTIL_MICROS = milliseconds(2_000);

/** Protocols make no promise after `corrupt`, and moves by hand have a shared test of their own. */
type Kind = Exclude<InterventionKind, 'corrupt' | 'deliverAll' | 'awaitTimer'>;

/** Every other intervention kind in the format, so that a new one cannot be left out. */
const kinds = Object.keys({
  kill: true,
  restart: true,
  pause: true,
  resume: true,
  wipeDisk: true,
  loseUnsynced: true,
  cut: true,
  mend: true,
  partition: true,
  heal: true,
  setLink: true,
  setClock: true,
  jumpClock: true,
  setDisk: true,
  hold: true,
  release: true,
  drop: true,
  duplicate: true,
  delay: true,
  deliverNow: true,
  fireTimer: true,
  processEvent: true,
  addNode: true,
  removeNode: true,
  operation: true,
  betray: true,
} satisfies Record<Kind, true>) as readonly Kind[]; // its own keys

/** Picks settings from the protocol's library, with clients that use its default workload. */
const settingsFor = (protocol: Protocol, seed: number, bits: () => number): Scenario => {
  const { scenario } = pick(bits(), protocol.scenarios);
  const operations = defaultWorkloadKinds(protocol);
  const nodes = Math.min(scenario.nodes, Math.max(6, protocol.nodeCounts.minimum));
  return {
    protocol: protocol.id,
    seed,
    nodes,
    clients: (operations.length === 0 ? [] : [1, 2]).map(() => ({
      workload: {
        everyMicros: [milliseconds(5), milliseconds(60)],
        keys: ['x', 'y'],
        operations,
      },
    })),
    ...(scenario.parameters === undefined ? {} : { parameters: scenario.parameters }),
    ...(scenario.rulesOff === undefined ? {} : { rulesOff: scenario.rulesOff }),
    network: { latencyMicros: [milliseconds(1), milliseconds(15)], duplication: 0.1, loss: 0.05 },
    script: randomProcessEvents(protocol, { nodes, seed }, UNTIL_MICROS),
    untilMicros: UNTIL_MICROS,
  };
};

/** Returns an intervention of this kind that may be possible now, or null if it has no target. */
const interventionOf = (
  kind: Kind,
  { protocol, world }: Run,
  bits: () => number,
): Intervention | null => {
  const ids = world.nodeIds;
  const servers = ids.filter((id) => world.node(id).kind === 'server');
  const server = pick(bits(), servers);
  const from = pick(bits(), ids);
  const to = pick(
    bits(),
    ids.filter((id) => id !== from),
  );
  const messages = world.messages();
  const message = messages.length === 0 ? null : messageIdOf(pick(bits(), messages));
  switch (kind) {
    case 'kill':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'wipeDisk':
    case 'loseUnsynced':
    case 'removeNode':
      return { kind, node: server };
    case 'addNode':
      return { kind, node: `n${servers.length + 1}` };
    case 'cut':
    case 'mend':
      return { kind, from, to };
    case 'partition':
      return { kind, groups: [servers.filter(() => bits() % 2 === 0)] };
    case 'heal':
    case 'hold':
    case 'release':
      return { kind };
    case 'jumpClock':
      return { kind, node: server, byMicros: milliseconds(50) };
    case 'setDisk':
      return { kind, node: server, settings: { latencyMicros: [0, milliseconds(5)], queue: true } };
    case 'setLink':
      return {
        kind,
        settings: { duplication: 0.3, reordering: 0.3, loss: pick(bits(), [0, 0.2]) },
      };
    case 'setClock':
      return { kind, node: server, rate: pick(bits(), [0.1, 0.5, 1, 2, 10]) };
    case 'drop':
    case 'duplicate':
    case 'deliverNow':
      return message === null ? null : { kind, message };
    case 'delay':
      return message === null ? null : { kind, message, byMicros: milliseconds(30) };
    case 'processEvent':
      return protocol.storyWords?.hasProcessEvents
        ? { kind, node: server, name: 'a', receivers: [pick(bits(), servers)] }
        : null;
    case 'fireTimer': {
      const { timers } = world.node(server);
      return timers.length === 0 ? null : { kind, node: server, timer: pick(bits(), timers).name };
    }
    case 'operation': {
      const asked: readonly Operation[] = [
        { kind: 'put', key: 'x', value: '7' },
        { kind: 'get', key: 'x' },
        { kind: 'add', key: 'z', amount: 2 },
        { kind: 'transaction', writes: [{ key: 'x', value: '8' }] },
        { kind: 'propose', value: '9' },
      ];
      const served = asked.filter((each) =>
        defaultWorkloadKinds(protocol).some((kind) => kind === each.kind),
      );
      return served.length === 0
        ? null
        : { kind, client: 'c1', operation: pick(bits(), served), to: server };
    }
    case 'betray': {
      const behaviours = Object.keys(protocol.behaviours ?? {});
      return behaviours.length === 0
        ? null
        : { kind, node: server, behaviour: pick(bits(), [...behaviours, null]) };
    }
  }
};

/**
 * Calls all of a protocol's description functions on a run's current state and the events that led
 * to it.
 */
export const sayAll = (run: Run): void => {
  const { protocol, scenario, world } = run;
  const parameters = parametersOf(protocol, scenario);
  const servers = world.nodeIds
    .map((id) => world.node(id))
    .filter(({ kind, status }) => kind === 'server' && status !== 'removed');
  for (const { id, state } of servers) {
    protocol.describeNode(state);
    const peers = servers.map((other) => other.id).filter((other) => other !== id);
    protocol.neighbours?.(id, peers, parameters);
  }
  const live = servers.filter(({ status }) => status === 'up').map(({ state }) => state);
  protocol.describePart(live.length, servers.length, live);
  for (const { message } of world.messages()) {
    if (message.type !== 'request' && message.type !== 'reply') protocol.describeMessage(message);
  }
  const record = run.records.at(run.eventCount - 1);
  if (record !== undefined) protocol.narrate(record);
};

/**
 * Applies every kind of intervention throughout a short random run, and inspects the run at each
 * point. Rethrows errors from the protocol or the inspection with the seed and the interventions so
 * far. Returns the kinds that were applied.
 */
export const tryEveryIntervention = (
  protocol: Protocol,
  seed: number,
  look: (run: Run) => void = sayAll,
): ReadonlySet<InterventionKind> => {
  const key = streamKey(seed, 'every intervention');
  let count = 0;
  const bits = (): number => draw(key, count++);
  const run = Run.start(protocol, settingsFor(protocol, seed, bits));
  const done = new Set<InterventionKind>();
  try {
    look(run);
    for (let events = 0; events < MOST_EVENTS; events++) {
      if (bits() % 4 === 0) {
        const kind = pick(bits(), kinds);
        const intervention = interventionOf(kind, run, bits);
        if (intervention !== null && intervened(run, intervention)) {
          done.add(kind);
          look(run);
        }
      }
      if (run.stepForward() === null) break;
      look(run);
    }
  } catch (error) {
    const script = JSON.stringify(run.scenario.script.slice(-5));
    throw new Error(`${protocol.id} with seed ${seed}, at ${run.nowMicros} µs, after ${script}`, {
      cause: error,
    });
  }
  return done;
};

/** Intervenes if possible. A rejection with an error message is also acceptable. */
const intervened = (run: Run, intervention: Intervention): boolean => {
  try {
    run.intervene(intervention);
    return true;
  } catch (error) {
    if (error instanceof ScenarioError) return false;
    throw error;
  }
};
