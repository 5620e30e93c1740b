import type { ListedValue } from '../../sim/clients/elements.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { type Deadline, deadlineAfter, initialDeadline } from '../replicas/deadline.ts';
import type { ServerStorageSnapshot } from './copies.ts';
import { type Timers, type TrialRead, timersAfter, tryReads } from './trial-reads.ts';

const NO_TIMERS: Timers = new Map();

/** The replies to a trial, and the servers' variables on which it ran. */
interface Replies {
  readonly variables: readonly unknown[];
  readonly values: readonly ListedValue[];
}

/** Follows what Durability needs only in a user's protocol: the deadline for convergence, and the timers for trial reads. */
export class UserCluster {
  readonly #protocol: Protocol;
  readonly #scenario: Scenario;
  #deadline: Deadline;
  #timers = new Map<NodeId, Timers>();
  /** The latest replies to each read, which clones share. Heartbeats would otherwise cause a trial for every verdict. */
  #replies = new Map<string, Replies>();

  constructor(
    protocol: Protocol,
    scenario: Scenario,
    deadline: Deadline = initialDeadline(protocol, scenario),
  ) {
    this.#protocol = protocol;
    this.#scenario = scenario;
    this.#deadline = deadline;
  }

  /** The deadline for convergence, which is infinite during a fault or a write. */
  get dueAtMicros(): Micros {
    return this.#deadline.dueAtMicros;
  }

  /** Returns an independent cluster that has observed the same events. */
  clone(): UserCluster {
    const clone = new UserCluster(this.#protocol, this.#scenario, this.#deadline);
    clone.#timers = new Map(this.#timers);
    clone.#replies = this.#replies;
    return clone;
  }

  /** @param onOverdue is called first if the event puts off a deadline that has passed */
  observe(record: EventRecord, onOverdue: () => void): void {
    const { atMicros, effects, kind, node } = record;
    const next = deadlineAfter(this.#protocol, this.#scenario, this.#deadline, record);
    if (atMicros >= this.dueAtMicros && next.dueAtMicros > this.dueAtMicros) onOverdue();
    this.#deadline = next;
    if (node === null || !isServerId(node)) return;
    const timers = (kind !== 'start' && this.#timers.get(node)) || NO_TIMERS;
    const fired = kind === 'timer' ? [{ kind: 'cancelTimer', timer: record.timer } as const] : [];
    this.#timers.set(node, timersAfter(timers, [...fired, ...effects], atMicros));
  }

  /** Returns what reads of a key would return at some running or restarted servers, on a healed network. */
  read(
    running: readonly ServerStorageSnapshot[],
    read: TrialRead,
    nowMicros: Micros,
  ): readonly ListedValue[] {
    const name = `${read.stopsAtFirst} ${read.key}`;
    const variables = running.map(({ state }) => state.context);
    const known = this.#replies.get(name);
    if (known && isSameValue(known.variables, variables)) return known.values;
    const servers = running.map(({ id, startTimers, state }) => ({
      id,
      state,
      timers: startTimers
        ? new Map([...startTimers].map(([name, delayMicros]) => [name, nowMicros + delayMicros]))
        : (this.#timers.get(id) ?? NO_TIMERS),
    }));
    const values = tryReads(this.#protocol, servers, read, nowMicros);
    this.#replies.set(name, { variables, values });
    return values;
  }
}
