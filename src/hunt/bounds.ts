import { type Micros, milliseconds, seconds } from '../sim/data/time.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import { monitorSetupOf } from '../sim/run/monitoring.ts';
import { ProtocolError } from '../sim/scenario/errors.ts';
import { defaultLinkSettings, type Scenario } from '../sim/scenario/scenario.ts';
import { serverIds } from '../sim/world/nodes.ts';
import { World } from '../sim/world/world.ts';

/** The kinds of fault that a search can inject. */
export const FAULT_KINDS = [
  'crash',
  'pause',
  'cut',
  'loss',
  'delay',
  'duplication',
  'timer',
  'clock',
  'membership',
  'disk',
] as const;

/** A kind of fault. `nemesis/moves.ts` lists the moves of each. */
export type FaultKind = (typeof FAULT_KINDS)[number];

/** What a search varies besides its faults. Each part applies to some of the runs. */
export interface Variety {
  /** The cluster sizes. Repeating one makes it more frequent. */
  readonly nodes?: readonly number[];
  /** The most operations before the first fault, so that logs and counters grow. */
  readonly warmUpOperations?: number;
  /** The longest time for which the last faults stay unrepaired. */
  readonly outageMicros?: Micros;
  /** Whether copies of messages arrive as late as the end of the faults. */
  readonly lateCopies?: boolean;
  /** Whether a bare majority moves between the servers, so that they lead several times each. */
  readonly repeatedLeadership?: boolean;
  /** Which servers may never come back: fewer than half, or all but two. */
  readonly permanentCrashes?: 'minority' | 'any';
  /** The time for progress after permanent crashes. By default, the protocol's longest deadline. */
  readonly deadlineMicros?: Micros;
  /** Lets runs end before the deadline, once all clients have answers or one server leads. */
  readonly endsWhen?: 'answered' | 'elected';
}

/** The limits of each run of a search. */
export interface HuntBounds {
  /** The latest end of a run, including recovery. */
  readonly untilMicros: Micros;
  /** How long a healed cluster must run before its liveness can be judged. */
  readonly recoveryMicros: Micros;
  /** The fault phase ends after this many interventions, counting client operations. */
  readonly interventions: number;
  readonly faults: readonly FaultKind[];
  /** Whether runs vary the parameters that the scenario leaves unset. */
  readonly variesParameters: boolean;
  /** If set, `untilMicros` less `recoveryMicros` limits the faults, and runs take as long as they need. */
  readonly variety?: Variety;
}

/** Message latencies allowed for a healed cluster to elect a leader and answer the final reads. */
export const SETTLE_LATENCIES = 50;

const SHORTEST_FAULT_PHASE = seconds(2);
const LONGEST_FAULT_PHASE = seconds(10);
const SHORTEST_RECOVERY = seconds(1);

/** Returns the mean one-way latency, the unit in which faults are timed. */
export const meanLatencyMicros = ({ network }: Scenario): Micros => {
  const [shortest, longest] = network?.latencyMicros ?? defaultLinkSettings.latencyMicros;
  return Math.max(1, Math.round((shortest + longest) / 2));
};

/** Returns the time of the last scripted action, which may be switching rules off. */
export const scriptEndMicros = ({
  rulesOff = [],
  rulesOffFromMicros = 0,
  script,
}: Scenario): Micros =>
  script.reduce(
    (last, { atMicros }) => Math.max(last, atMicros),
    rulesOff.length > 0 ? rulesOffFromMicros : 0,
  );

/** Returns when the fault phase ends at the latest. A short run shortens recovery first. */
export const latestHealMicros = ({ recoveryMicros, untilMicros }: HuntBounds): Micros =>
  Math.max(
    untilMicros - recoveryMicros,
    Math.min(SHORTEST_FAULT_PHASE, Math.ceil(0.7 * untilMicros)),
  );

/** Returns the longest timeout that a server sets when it starts. */
export const longestInitialTimer = (protocol: Protocol, scenario: Scenario): Micros => {
  try {
    const world = new World(protocol, { ...scenario, script: [] });
    const spans = serverIds(scenario).flatMap((id) =>
      world.node(id).timers.map(({ setAtMicros, firesAtMicros }) => firesAtMicros - setAtMicros),
    );
    return Math.max(0, ...spans);
  } catch (error) {
    // The search reports a server that cannot start as a find.
    if (error instanceof ProtocolError) return 0;
    throw error;
  }
};

/** Returns the longest deadline for liveness or convergence in a scenario. */
export const longestDeadline = (protocol: Protocol, scenario: Scenario): Micros => {
  const setup = monitorSetupOf(protocol, scenario);
  return Math.max(
    protocol.convergesWithin?.(scenario.nodes, setup.parameters) ?? SHORTEST_RECOVERY,
    ...protocol.monitors.map(({ boundMicros }) => boundMicros?.(setup) ?? 0),
  );
};

/**
 * Returns the default bounds: a fault phase of a few timeouts, then recovery for longer than every
 * liveness deadline. Disk faults are off because most protocols assume stable storage. Throws a
 * ScenarioError if the scenario cannot be run.
 */
export const boundsFor = (protocol: Protocol, scenario: Scenario): HuntBounds => {
  const paced = Math.min(LONGEST_FAULT_PHASE, 8 * longestInitialTimer(protocol, scenario));
  const faultMicros = Math.max(SHORTEST_FAULT_PHASE, paced) + scriptEndMicros(scenario);
  const recoveryMicros =
    longestDeadline(protocol, scenario) + 2 * SETTLE_LATENCIES * meanLatencyMicros(scenario);
  const wholeMillis = Math.ceil((faultMicros + recoveryMicros) / milliseconds(1));
  return {
    untilMicros: Math.min(scenario.untilMicros, milliseconds(wholeMillis)),
    recoveryMicros,
    interventions: 300,
    faults: FAULT_KINDS.filter((kind) => kind !== 'disk'),
    variesParameters: true,
  };
};
