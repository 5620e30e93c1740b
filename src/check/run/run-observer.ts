import type { OperationRecord } from '../../sim/clients/operation.ts';
import { OperationsLog } from '../../sim/clients/operations-log.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { type MonitorFinding, Monitoring } from '../../sim/run/monitoring.ts';
import type { EventRecord, InterventionRecord } from '../../sim/run/record.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import type { World } from '../../sim/world/world.ts';
import { DurabilityWatch } from '../durability/durability-watch.ts';
import { isAboutDurability, lostWritesOf } from '../durability/run-lost-writes.ts';
import { ReplicaHistory } from '../replicas/replica-history.ts';
import { type JudgeRunOptions, judgeRun } from './judge-run.ts';
import type { PropertyVerdict } from './property-verdict.ts';

type ObserverOptions = Omit<JudgeRunOptions, 'durability' | 'replicas'>;

/** Collects what `judgeRun` needs from a `World`, which keeps no past. Pass `observe` as its `onRecord`. */
export class RunObserver {
  /** Replica states over time; empty unless convergence is judged. */
  readonly replicas: ReplicaHistory;
  readonly #protocol: Protocol;
  readonly #options: ObserverOptions;
  readonly #monitoring: Monitoring;
  readonly #operations: OperationsLog;
  readonly #interventions: InterventionRecord[] = [];
  readonly #tracksReplicas: boolean;
  readonly #durability: DurabilityWatch | null;

  constructor(protocol: Protocol, scenario: Scenario, options: ObserverOptions = {}) {
    this.#protocol = protocol;
    this.#options = options;
    const monitors = protocol.monitors.filter(
      (monitor) =>
        this.#isRequested(monitor.id) ||
        (this.#isRequested('no-lost-writes') && isAboutDurability(monitor)),
    );
    this.#monitoring = new Monitoring({ ...protocol, monitors }, scenario);
    this.#operations = new OperationsLog(protocol);
    this.#tracksReplicas = this.#isRequested('convergence');
    this.#durability = this.#isRequested('no-lost-writes')
      ? new DurabilityWatch(protocol, scenario)
      : null;
    this.replicas = new ReplicaHistory(protocol, serverIds(scenario));
  }

  readonly observe = (record: EventRecord): void => {
    this.#monitoring.observe(record);
    if (this.#monitoring.failure) throw this.#monitoring.failure;
    this.#operations.observe(record);
    if (record.kind === 'intervention') this.#interventions.push(record);
    this.#durability?.observe(record);
    if (this.#tracksReplicas) this.replicas.take(record);
  };

  /** The findings of the requested monitors so far, in order. */
  get findings(): readonly MonitorFinding[] {
    const { found } = this.#monitoring;
    return found.length === 0
      ? found
      : found.filter(({ monitor }) => this.#isRequested(monitor.id));
  }

  get operations(): readonly OperationRecord[] {
    return this.#operations.records;
  }

  /** Judges the observed world up to its current moment. */
  judge(world: World): readonly PropertyVerdict[] {
    return judgeRun(this.#runOf(world), {
      ...this.#options,
      replicas: this.replicas,
      ...(this.#durability && { durability: this.#durability }),
    });
  }

  /** Returns the IDs of the writes that are known to be lost; none unless `no-lost-writes` is judged. */
  lostWrites(world: World): readonly string[] {
    return this.#durability ? lostWritesOf(this.#runOf(world), this.#durability).ids : [];
  }

  #runOf(world: World) {
    const { eventCount, nowMicros, scenario } = world;
    const { found } = this.#monitoring;
    return {
      protocol: this.#protocol,
      scenario,
      world,
      eventCount,
      nowMicros,
      operations: this.operations,
      interventions: this.#interventions,
      broken: found.filter(({ monitor }) => monitor.kind === 'always'),
      seen: found.filter(({ monitor }) => monitor.kind === 'sometimes'),
      uncheckedReason: (id: string) => this.#monitoring.uncheckedReason(id, eventCount),
      examination: (id: string) => this.#monitoring.examination(id, eventCount, nowMicros),
    };
  }

  #isRequested(id: string): boolean {
    return this.#options.properties?.includes(id) ?? true;
  }
}
