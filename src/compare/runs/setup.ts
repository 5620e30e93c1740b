import { limits } from '../../scenario/schema/schema.ts';
import { type Micros, milliseconds, seconds } from '../../sim/data/time.ts';
import type { Evaluation } from '../../sim/protocol/evaluation.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { CostModel } from '../../sim/scenario/cost-model.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import { omitFields } from '../../sim/scenario/fields.ts';
import type { ClientSettings, Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import {
  baseParameters,
  type ComparedProtocol,
  limitsOf,
  loadEvaluation,
  type OptionalProtocolLoader,
  writeKindOf,
} from '../table/compared-protocol.ts';
import { type RoleBasedStory, storiesFor } from './story.ts';
import { clientsOf, keysOf, type StoryWorkload, saturatingWorkload } from './workload.ts';

/** The conditions that all columns of a comparison share. */
export interface SharedConditions {
  /** The story's ID. */
  readonly story: string;
  readonly servers: number;
  readonly workload: StoryWorkload;
  /** Replaces the story with the load test. */
  readonly isSaturated?: true;
}

/** A protocol set up for a story. The runs of a column differ from `scenario` only in their seed. */
export interface ColumnSetup {
  readonly protocol: Protocol;
  readonly evaluation: Evaluation;
  readonly contender: ComparedProtocol;
  readonly story: RoleBasedStory;
  readonly scenario: Scenario;
}

/** When clients start. A first leader has normally been elected by then. */
export const BEGINS_AT_MICROS: Micros = milliseconds(400);

/** The interval in which the load test counts completed writes, after a warm-up. */
export const LOAD_WINDOW_MICROS = [milliseconds(600), milliseconds(1_100)] as const;

const loadTestCosts: CostModel = { receiveMicros: 200, sendMicros: 200, writeMicros: 500 };

/** Returns the load test for the same cluster. */
export const atSaturation = (staging: SharedConditions): SharedConditions => ({
  ...staging,
  workload: saturatingWorkload,
  isSaturated: true,
});

const loadTest = ({
  scenario: { regions: _, ...scenario },
  ...story
}: RoleBasedStory): RoleBasedStory => ({
  ...story,
  title: 'Load test',
  faultAtMicros: null,
  mendedAtMicros: null,
  endsAtMicros: LOAD_WINDOW_MICROS[1],
  scenario: {
    ...omitFields(scenario, 'actions'),
    clientSettings: { timeoutMicros: seconds(1) },
    network: { latencyMicros: [100, 200] },
    diskMicros: [0, 0],
    costs: loadTestCosts,
  },
});

/** Returns the staging's story, or null if there is none. The cluster size is clamped to what the protocol allows. */
export const storyOf = (
  { isSaturated, servers, story, workload }: SharedConditions,
  protocol?: Pick<Protocol, 'nodeCounts'>,
): RoleBasedStory | null => {
  const { maximum, minimum } = protocol?.nodeCounts ?? { maximum: servers, minimum: servers };
  const size = {
    servers: Math.min(Math.max(servers, minimum), maximum),
    clients: workload.clients,
  };
  const found = storiesFor(size).find(({ id }) => id === story);
  if (found === undefined) return null;
  return isSaturated ? loadTest(found) : found;
};

/** The pause before every key is read a last time, and the time allowed for those reads. */
const SETTLE_MICROS: Micros = seconds(1);

const DEFAULT_TIMEOUT_MICROS: Micros = milliseconds(150);
/** Caps the client timeout taken from a protocol's first scenario, because faults here last only two seconds. */
const MAX_TIMEOUT_MICROS: Micros = milliseconds(700);

const clientSettingsFor = (protocol: Protocol, scenario: Scenario): Partial<ClientSettings> => {
  const library = protocol.scenarios[0]?.scenario.clientSettings ?? {};
  const required = protocol.clientSettings?.(
    scenario.nodes,
    parametersOf(protocol, scenario),
    scenario.rulesOff ?? [],
  );
  return {
    // Sticky clients pay for finding the right server once, so routing is not charged to every request.
    firstServer: required?.firstServer === 'all' ? 'all' : 'sticky',
    // In a fixed order a client would bounce between an isolated leader and the neighbour that redirects to it.
    nextServer: 'random',
    ...library,
    timeoutMicros: Math.max(
      Math.min(library.timeoutMicros ?? DEFAULT_TIMEOUT_MICROS, MAX_TIMEOUT_MICROS),
      required?.timeoutMicros ?? 0,
      scenario.clientSettings?.timeoutMicros ?? 0,
    ),
  };
};

/** A protocol that decides only once starts just before the fault, or the fault would not affect it. */
const startMicros = (protocol: Protocol, { faultAtMicros }: RoleBasedStory): Micros =>
  limitsOf(protocol).includes('one decision only') && faultAtMicros !== null
    ? faultAtMicros - milliseconds(20)
    : BEGINS_AT_MICROS;

/** After a request and a PREPARE (at most 14 ms each), but before the decision can arrive (four delays of 8 ms). */
export const VOTED_AFTER_MICROS: Micros = milliseconds(30);

/** Adds a client whose only transaction is between the two phases when the fault starts, whatever the seed. */
const withTransactionInFlight = (
  scenario: Scenario,
  { faultAtMicros }: RoleBasedStory,
  workload: StoryWorkload,
): Scenario => {
  const { clients, nodes, script } = scenario;
  if (faultAtMicros === null || clients.length >= limits.clients) return scenario;
  const writes = keysOf(workload)
    .slice(0, nodes)
    .map((key) => ({ key, value: '0' }));
  const intervention = {
    kind: 'operation',
    client: `c${clients.length + 1}`,
    to: 'orderer',
    operation: { kind: 'transaction', writes },
  } as const;
  return {
    ...scenario,
    clients: [...clients, {}],
    script: [{ atMicros: faultAtMicros - VOTED_AFTER_MICROS, intervention }, ...script],
  };
};

/** Counts the clients that run the workload. */
export const countWorkloadClients = ({ clients }: Scenario): number =>
  clients.filter(({ workload }) => workload !== undefined).length;

const buildScenario = (
  { contender, evaluation, protocol, story }: Omit<ColumnSetup, 'scenario'>,
  workload: StoryWorkload,
): Scenario => {
  const { nodes, script } = story.scenario;
  const { entryServer } = evaluation;
  const canRead = !limitsOf(protocol).includes('no reads');
  const parameters = { ...baseParameters(protocol, evaluation, nodes), ...contender.parameters };
  const clients = clientsOf(
    workload,
    { write: writeKindOf(protocol), canRead, servers: nodes },
    { fromMicros: startMicros(protocol, story), untilMicros: story.endsAtMicros },
  );
  const finalReadsMicros = story.endsAtMicros + SETTLE_MICROS;
  const finalReads = (canRead ? keysOf(workload) : []).map((key, index) => ({
    atMicros: finalReadsMicros,
    intervention: {
      kind: 'operation' as const,
      client: `c${(index % clients.length) + 1}`,
      operation: { kind: 'get' as const, key },
    },
  }));
  const convergenceMicros =
    protocol.convergesWithin?.(nodes, parametersOf(protocol, { parameters })) ?? 0;
  const scenario: Scenario = {
    ...story.scenario,
    protocol: protocol.id,
    title: `${story.title}: ${protocol.title}`,
    clients:
      entryServer === undefined
        ? clients
        : clients.map((client) => ({ ...client, prefers: entryServer })),
    parameters,
    ...(contender.rulesOff === undefined ? {} : { rulesOff: contender.rulesOff }),
    script: [...script, ...finalReads],
    untilMicros: finalReadsMicros + Math.max(SETTLE_MICROS, convergenceMicros),
  };
  return {
    ...(writeKindOf(protocol) === 'transaction'
      ? withTransactionInFlight(scenario, story, workload)
      : scenario),
    clientSettings: clientSettingsFor(protocol, scenario),
  };
};

/** Loads a protocol and builds its scenario for a story. Throws an InvariantError if either does not exist. */
export const setUpColumn = async (
  staging: SharedConditions,
  contender: ComparedProtocol,
  loadProtocol: OptionalProtocolLoader,
): Promise<ColumnSetup> => {
  const protocol = await loadProtocol(contender.protocol);
  if (protocol === null) throw new InvariantError(`There is no protocol ${contender.protocol}.`);
  const story = storyOf(staging, protocol);
  if (story === null) throw new InvariantError(`There is no story ${staging.story}.`);
  const parts = { protocol, evaluation: await loadEvaluation(protocol), contender, story };
  return { ...parts, scenario: buildScenario(parts, staging.workload) };
};
