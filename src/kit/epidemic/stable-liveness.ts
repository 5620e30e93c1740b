import type { Cluster } from '../../sim/cluster.ts';
import type { NodeId } from '../../sim/identifiers.ts';
import type { Monitor, MonitorSetup, Violation } from '../../sim/protocol.ts';
import type { EventRecord, NodeState } from '../../sim/record.ts';
import type { Micros } from '../../sim/time.ts';
import type { Property } from '../monitors/fact-monitors.ts';
import { Stability } from './stability.ts';

/** The ground truth on which a liveness property is judged. */
export interface StableView<State> {
  /** The states of the servers that are neither down nor paused. */
  readonly running: readonly State[];
  readonly cluster: Cluster;
  /** How long the run has been stable. */
  readonly stableMicros: Micros;
}

type Check<State> = (view: StableView<State>) => Violation | null;

interface Timing<State> {
  readonly read: (state: NodeState | null) => State | null;
  readonly within: (setup: MonitorSetup) => Micros;
  /** The longest one-way delay that counts as timely. */
  readonly patience: (setup: MonitorSetup) => Micros;
  /** The property depends only on local timers, so lost and late messages do not excuse it. */
  readonly ignoresNetwork?: boolean;
}

/** Builds a monitor from a function that returns the checks that are due after each event. */
const scheduledMonitor = <State>(
  property: Property,
  { ignoresNetwork, patience, read, within }: Timing<State>,
  schedule: (
    stability: Stability,
    boundMicros: Micros,
    running: () => readonly State[],
  ) => (record: EventRecord) => readonly Check<State>[] | null,
): Monitor => ({
  ...property,
  kind: 'always',
  isAboutTime: true,
  boundMicros: within,
  watch: (setup) => {
    const stability = new Stability(setup, patience(setup), ignoresNetwork);
    const { cluster } = stability;
    const states = new Map<NodeId | null, NodeState | null>();
    const running = (): readonly State[] =>
      setup.nodes
        .filter((id) => cluster.statusOf(id) === 'up')
        .map((id) => read(states.get(id) ?? null))
        .filter((state) => state !== null);
    const dueAfter = schedule(stability, within(setup), running);
    return (record) => {
      stability.observe(record);
      if (record.after !== null) states.set(record.node, record.after);
      const checks = dueAfter(record);
      if (checks === null) return null;
      const stableMicros = record.atMicros - stability.sinceMicros;
      const view = { running: running(), cluster, stableMicros };
      return checks.map((check) => check(view)).find((found) => found !== null) ?? null;
    };
  },
});

/**
 * Creates a monitor that runs `check` after each span of `within` in which the run was stable.
 * `disturbs` names further events that restart the deadline.
 */
export const stableLiveness = <State>(
  property: Property,
  options: Timing<State> & {
    readonly check: Check<State>;
    readonly disturbs?: (record: EventRecord, cluster: Cluster) => boolean;
  },
): Monitor =>
  scheduledMonitor(property, options, (stability, boundMicros) => {
    let checkedMicros = 0;
    return (record) => {
      if (options.disturbs?.(record, stability.cluster)) stability.disturb(record.atMicros);
      if (record.atMicros <= Math.max(stability.sinceMicros, checkedMicros) + boundMicros)
        return null;
      checkedMicros = record.atMicros;
      return [options.check];
    };
  });

/**
 * Creates a monitor for tasks such as broadcasts. `checkFor` returns a check if an event starts one.
 * It runs when the cluster falls idle or the deadline passes, provided that the run stayed stable.
 */
export const taskLiveness = <State>(
  property: Property,
  options: Timing<State> & {
    readonly checkFor: (record: EventRecord) => Check<State> | null;
    /** Whether a server will do nothing more unless it receives a message. */
    readonly isIdle: (state: State) => boolean;
    /** Skips tasks that overlap with another. */
    readonly onlyAlone?: true;
  },
): Monitor =>
  scheduledMonitor(property, options, (stability, boundMicros, running) => {
    const tasks: { readonly atMicros: Micros; readonly check: Check<State> }[] = [];
    let startedSinceIdle = 0;
    return (record) => {
      const { atMicros } = record;
      const check = options.checkFor(record);
      if (check !== null) {
        tasks.push({ atMicros, check });
        startedSinceIdle += 1;
      }
      const isSkipped = options.onlyAlone && startedSinceIdle > 1;
      const isIdle =
        startedSinceIdle > 0 && stability.inFlight === 0 && running().every(options.isIdle);
      if (isIdle) startedSinceIdle = 0;
      else if (atMicros <= (tasks[0]?.atMicros ?? atMicros) + boundMicros) return null;
      return tasks
        .splice(0, isIdle ? tasks.length : 1)
        .filter((task) => !isSkipped && task.atMicros >= stability.sinceMicros)
        .map((task) => task.check);
    };
  });

/** Whether no link between two running servers is cut. */
export const isUnpartitioned = (cluster: Cluster): boolean => {
  const running = cluster.servers.filter((id) => cluster.statusOf(id) === 'up');
  return running.every((from) => running.every((to) => !cluster.isCut(from, to)));
};
