import { labelFreePlay } from '../../scenario/free-play-label.ts';
import { isRead, type Operation, type OperationRecord } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Micros, milliseconds } from '../../sim/data/time.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { omitFields, STORY_GROUPS } from '../../sim/scenario/fields.ts';
import { withoutOrigin } from '../../sim/scenario/origin.ts';
import { latencyByRegion } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { MAX_RUN_MICROS } from '../../sim/scenario/scenario.ts';
import { clientIds, clientSettingsOf, parametersOf, serverIds } from '../../sim/world/nodes.ts';
import { currentLeader } from '../cluster/leader.ts';
import { scenarioWithoutActions } from '../setup/setup.ts';
import {
  freePlayStartMicrosOf,
  manualTimeoutValuesOf,
  scaledTimeoutValuesOf,
  withAutomaticTimeouts,
} from '../setup/timeouts.ts';
import type { RegionOrServerFailure } from './failure.ts';

/**
 * An entry server: one that accepts a client's request without redirecting it. The times are those of that request when
 * nothing fails.
 */
export interface EntryServer {
  readonly server: NodeId;
  readonly latencyMicros: Micros;
  /** The part of `latencyMicros` that was spent waiting for a timer. */
  readonly idleMicros: Micros;
}

/**
 * A trial setup: a store whose servers have regions, with the values that all the runs that test its failures share.
 */
export interface FailureTrialSetup {
  readonly protocol: Protocol;
  readonly phases: Phases<never>;
  readonly setup: Scenario;
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** The keys to test: one for each distinct list of replicas. */
  readonly keys: readonly string[];
  /** The time at which the cluster has finished starting. `leader` is its leader then, if any. */
  readonly opensAtMicros: Micros;
  readonly leader: NodeId | undefined;
  /** The longest round trip between any two nodes. */
  readonly tripMicros: Micros;
  /**
   * The unit for waiting in these runs: the servers' longest timeout or interval, and at least four round trips between
   * them.
   */
  readonly stepMicros: Micros;
  /**
   * The time after which a client counts as having no service. It is long enough for every server to try to take over.
   */
  readonly patienceMicros: Micros;
  /** The shortest timeout of any node. */
  readonly timeoutMicros: Micros;
  /** A cache of the results of `listEntries`. */
  readonly entryCache: Map<string, readonly EntryServer[]>;
}

const VALUES = ['tea', 'milk', 'cocoa', 'juice', 'coffee', 'water', 'soup', 'cider'];
const LETTERS = [...'xyzabcdefghijklmopqrstuvw'];
/** Enough keys to hit even the narrow arcs of a hash ring. Shorter keys come first. */
const CANDIDATE_KEYS = [
  ...LETTERS,
  ...LETTERS.flatMap((first) => LETTERS.map((second) => first + second)),
];

/** Returns the round-trip time between two nodes, according to their regions. */
export const roundTripBetween = ({ regions }: Scenario, one: NodeId, other: NodeId): Micros =>
  2 * ((regions && latencyByRegion(regions, one, other)?.[1]) ?? 0);

/** Returns the longest round trip between any two of some nodes. */
export const longestRoundTrip = (setup: Scenario, nodes: readonly NodeId[]): Micros =>
  Math.max(...nodes.flatMap((one) => nodes.map((other) => roundTripBetween(setup, one, other))));

/** Returns a scenario's setup without its actions, background traffic and manual timeouts. */
export const setupForFailureTrialsOf = (protocol: Protocol, scenario: Scenario): Scenario => {
  const automatic = withAutomaticTimeouts(protocol, scenarioWithoutActions(scenario));
  const rest = omitFields(automatic, ...STORY_GROUPS);
  return {
    ...withoutOrigin(rest),
    ...labelFreePlay(scenario),
    clients: rest.clients.filter(({ byHand }) => !byHand).map(({ workload, ...client }) => client),
    untilMicros: MAX_RUN_MICROS,
  };
};

/** Steps a run until `isDone` returns true or `forMicros` have passed. Returns whether it is done. */
export const stepUntil = (run: Run, forMicros: Micros, isDone: () => boolean): boolean => {
  const deadline = run.nowMicros + forMicros;
  while (!isDone()) {
    if ((run.world.nextEventMicros() ?? deadline) >= deadline || run.stepForward() === null) {
      run.advanceTo(deadline);
      return isDone();
    }
  }
  // Advance one microsecond, so that the next action comes after all the events of this instant.
  run.advanceTo(run.nowMicros + 1);
  return true;
};

const listKeys = ({ protocol, world }: Run): readonly string[] => {
  const replicasOf = (key: string): string =>
    protocol.replicasOfKey?.(world.node('n1').state, key).join() ?? '';
  const keys = new Map<string, string>();
  for (const key of protocol.replicasOfKey ? CANDIDATE_KEYS : LETTERS)
    if (!keys.has(replicasOf(key))) keys.set(replicasOf(key), key);
  return [...keys.values()];
};

/**
 * Creates the trial setup for testing the failures of a store with regions.
 * @throws ScenarioError if the scenario cannot run
 */
export const prepareFailureTrials = (
  protocol: Protocol,
  phases: Phases<never>,
  scenario: Scenario,
): FailureTrialSetup => {
  const setup = setupForFailureTrialsOf(protocol, scenario);
  const [servers, clients] = [serverIds(setup), clientIds(setup)];
  const values = parametersOf(protocol, setup);
  const stepMicros = Math.max(
    milliseconds(100),
    4 * longestRoundTrip(setup, servers),
    ...Object.keys(scaledTimeoutValuesOf(protocol, 1)).map((name) => Number(values[name])),
  );
  const patienceMicros =
    (5 + servers.length) * stepMicros + 2 * clientSettingsOf(protocol, setup).timeoutMicros;
  const run = Run.start(protocol, setup, { monitors: false });
  run.advanceTo(Math.max(freePlayStartMicrosOf(protocol, setup), milliseconds(1)));
  if (protocol.needsLeader && currentLeader(run) === null) {
    stepUntil(run, patienceMicros, () => currentLeader(run) !== null);
    advanceRunBy(run, stepMicros);
  }
  return {
    protocol,
    phases,
    setup,
    servers,
    clients,
    keys: listKeys(run),
    opensAtMicros: run.nowMicros,
    leader: currentLeader(run)?.id,
    tripMicros: longestRoundTrip(setup, [...servers, ...clients]),
    stepMicros,
    patienceMicros,
    timeoutMicros: Math.min(
      clientSettingsOf(protocol, setup).timeoutMicros,
      ...Object.keys(manualTimeoutValuesOf(protocol)).map((name) => Number(values[name])),
    ),
    entryCache: new Map(),
  };
};

/** Runs a scenario of the trial setup's protocol up to `untilMicros`. */
export const runScenarioUntil = (
  { protocol }: FailureTrialSetup,
  scenario: Scenario,
  untilMicros: Micros,
): Run => {
  const run = Run.start(protocol, scenario, { monitors: false });
  run.advanceTo(untilMicros);
  return run;
};

/** Starts a run, and advances it until the cluster has finished starting, plus `afterMicros`. */
export const startTrialRun = (trialSetup: FailureTrialSetup, afterMicros = 0): Run =>
  runScenarioUntil(trialSetup, trialSetup.setup, trialSetup.opensAtMicros + afterMicros);

/** Advances a run by `micros`. */
export const advanceRunBy = (run: Run, micros: Micros): void =>
  run.advanceTo(run.nowMicros + micros);

/** Returns a write to `key` whose value is a word that the run has not used yet. */
export const nextUniqueWrite = ({ operations }: Run, key: string): Operation => {
  const count = operations.filter(({ operation }) => !isRead(operation.kind)).length;
  const round = Math.floor(count / VALUES.length);
  return {
    kind: 'put',
    key,
    value: `${VALUES[count % VALUES.length]}${round > 0 ? round + 1 : ''}`,
  };
};

/** Makes an idle client send a request. Returns a function that reads the request's current record. */
export const sendClientRequest = (
  run: Run,
  client: NodeId,
  operation: Operation,
  to?: NodeId,
): (() => OperationRecord | undefined) => {
  const index = run.operations.length;
  run.intervene({ kind: 'operation', client, operation, ...(to && { to }) });
  run.advanceTo(run.nowMicros);
  return () => run.operations[index];
};

/** Whether a client has no open request. */
export const isClientIdle = ({ operations }: Run, id: NodeId): boolean =>
  operations.findLast(({ client }) => client === id)?.outcome !== 'open';

/** Sends a request, and returns its record if it succeeds in time. */
export const sendAndAwaitSuccess = (
  run: Run,
  client: NodeId,
  operation: Operation,
  forMicros: Micros,
  to?: NodeId,
): OperationRecord | undefined => {
  const record = sendClientRequest(run, client, operation, to);
  stepUntil(run, forMicros, () => record()?.outcome !== 'open');
  return record()?.outcome === 'ok' ? record() : undefined;
};

/**
 * Repeats a request whenever its client gives up, until it succeeds or `patienceMicros` have passed. Returns the
 * successful request's record, if any.
 */
export const retryUntilSuccess = (
  { patienceMicros, stepMicros }: FailureTrialSetup,
  run: Run,
  client: NodeId,
  next: () => Operation,
): OperationRecord | undefined => {
  const deadline = run.nowMicros + patienceMicros;
  while (run.nowMicros < deadline && isClientIdle(run, client)) {
    const earliest = run.nowMicros + stepMicros;
    const reply = sendAndAwaitSuccess(run, client, next(), deadline - run.nowMicros);
    if (reply) return reply;
    run.advanceTo(Math.max(run.nowMicros, earliest));
  }
  return undefined;
};

/** Returns how long a finished request took. */
export const latencyOf = ({ completedAtMicros, invokedAtMicros }: OperationRecord): Micros =>
  (completedAtMicros ?? invokedAtMicros) - invokedAtMicros;

/** Lists the server that each attempt of a finished request went to first. */
export const listServersTriedByRequest = (
  run: Run,
  { client, completedByEvent, invokedByEvent }: OperationRecord,
): readonly NodeId[] =>
  [...run.records.between(invokedByEvent, completedByEvent ?? invokedByEvent)].flatMap(
    ({ sent }) => sent.find(({ from }) => from === client)?.to ?? [],
  );

/** Cuts the links from `senders` to `receivers`, in that direction only. */
export const dropMessagesBetween = (
  run: Run,
  senders: readonly NodeId[],
  receivers: readonly NodeId[],
): void => {
  for (const from of senders) for (const to of receivers) run.intervene({ kind: 'cut', from, to });
};

/** Applies a failure now. */
export const injectFailure = (
  trialSetup: FailureTrialSetup,
  run: Run,
  { clients, kind, servers }: RegionOrServerFailure,
): void => {
  if (kind === 'destroyed')
    for (const node of servers) run.intervene({ kind: 'kill', node, destroys: true });
  if (kind !== 'cut-off') return;
  const inside = [...servers, ...clients];
  const outside = [...trialSetup.servers, ...trialSetup.clients].filter(
    (id) => !inside.includes(id),
  );
  run.intervene({ kind: 'partition', groups: [inside, outside] });
};

/** Lists the servers that a client can reach during a failure. */
export const reachableServers = (
  { servers }: FailureTrialSetup,
  failure: RegionOrServerFailure,
  client: NodeId,
): readonly NodeId[] =>
  servers.filter((id) => failure.servers.includes(id) === failure.clients.includes(client));
