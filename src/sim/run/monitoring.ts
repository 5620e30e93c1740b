import { isChanged } from '../changes/changes.ts';
import { isServerId } from '../data/identifiers.ts';
import { none } from '../data/none.ts';
import type { Micros } from '../data/time.ts';
import { brokenAssumption, joinAssumptions, withAssumption } from '../protocol/assumptions.ts';
import { cleanViolation } from '../protocol/clean-violation.ts';
import { type Examination, isFirstStart, Tally } from '../protocol/evidence.ts';
import {
  type EventReader,
  inactiveWatch,
  type Monitor,
  type MonitorSetup,
  type MonitorWatch,
  type Violation,
} from '../protocol/monitor.ts';
import type { Protocol } from '../protocol/protocol.ts';
import { unreachableReason } from '../protocol/unreachable.ts';
import { ProtocolError } from '../scenario/errors.ts';
import type { ScriptEntry } from '../scenario/intervention.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { parametersOf, serverIds } from '../world/nodes.ts';
import type { EventRecord } from './record.ts';

/** The first violation of an `always` monitor, or the first match of a `sometimes` monitor. */
export interface MonitorFinding {
  readonly monitor: Monitor;
  readonly atEvent: number;
  readonly atMicros: Micros;
  readonly violation: Violation;
  /** The assumption that was violated before this property was, if any (see assumptions.ts). */
  readonly assumption: string | null;
}

/** Builds the setup object that all monitors of a run share. */
export const monitorSetupOf = (protocol: Protocol, scenario: Scenario): MonitorSetup => ({
  nodes: serverIds(scenario),
  parameters: parametersOf(protocol, scenario),
  hasInstantDisks: scenario.diskMicros?.[1] === 0,
  conditions: scenario,
  ...(isChanged(scenario) && { isChanged: true }),
});

/** Describes an exception in a property's code. The property is unknown if a shared reader threw. */
export const propertyError = (
  monitor: Monitor | undefined,
  { atMicros, kind, node }: EventRecord,
  cause: unknown,
): ProtocolError =>
  new ProtocolError(
    node ?? '',
    { type: kind },
    atMicros,
    cause,
    `${monitor ? `“${monitor.title}”` : 'A property'} could not be checked`,
    'The run stops here.',
  );

interface Watching {
  readonly monitor: Monitor;
  readonly watch: MonitorWatch;
}

/**
 * Monitors that share a reader. They skip events for which it returns nothing, as it mostly does.
 */
interface Group {
  readonly read: EventReader;
  watching: readonly Watching[];
  /** The groups whose readers narrow this group's input. */
  within: readonly Group[];
}

/** Why a lemma, a deadline or a coverage check says nothing about a changed algorithm. */
export const WITHHELD_REASON = 'it belongs to the original algorithm';

const unmetRequirement = (
  { isRequirement, requires = {} }: Monitor,
  setup: MonitorSetup,
): string | null => {
  if (setup.isChanged && !isRequirement) return WITHHELD_REASON;
  const { parameters } = setup;
  const required = Object.entries(requires);
  if (required.every(([name, value]) => parameters[name] === value)) return null;
  const settings = required.map(([name, value]) =>
    typeof value === 'boolean' ? `${name} ${value ? 'on' : 'off'}` : `${name} set to ${value}`,
  );
  return `it is checked only with ${settings.join(' and ')}`;
};

const changesServer = (record: EventRecord): boolean =>
  record.before !== record.after &&
  record.after !== null &&
  record.node !== null &&
  isServerId(record.node) &&
  !isFirstStart(record);

const allEvents: EventReader = (record) => [record];

/** Feeds one run to a protocol's monitors. Each monitor stops at its first finding. */
export class Monitoring {
  readonly #all: Group = { read: allEvents, watching: none, within: none };
  readonly #found: MonitorFinding[] = [];
  readonly #protocol: Protocol;
  readonly #interventions: ScriptEntry[] = [];
  readonly #sofar;
  readonly #uncheckedReasons = new Map<string, MonitorWatch['uncheckedReason']>();
  readonly #tallies = new Map<string, Tally>();
  /** The evidence of monitors that do not count their own cases; null if all do. */
  #stateChanges: Tally | null = null;
  #eventCount = 0;
  #current: Monitor | undefined;
  /** Set once the code of a user's property has thrown. No later event is observed, and no property holds. */
  failure: ProtocolError | null = null;

  constructor(protocol: Protocol, scenario: Scenario) {
    const setup = monitorSetupOf(protocol, scenario);
    this.#protocol = protocol;
    this.#sofar = {
      script: this.#interventions,
      parameters: setup.parameters,
      scenario,
      unreachable: unreachableReason(protocol, scenario),
    };
    const groups = new Map([[allEvents, this.#all]]);
    const groupOf = (read: EventReader): Group => {
      const known = groups.get(read);
      if (known !== undefined) return known;
      const group = { read, watching: none, within: none };
      groups.set(read, group);
      const around = groupOf(read.from ?? allEvents);
      around.within = [...around.within, group];
      return group;
    };
    for (const monitor of protocol.monitors) {
      const unmet = unmetRequirement(monitor, setup);
      const watch = unmet === null ? monitor.watch(setup) : inactiveWatch;
      if (watch === inactiveWatch) {
        this.#uncheckedReasons.set(
          monitor.id,
          () => unmet ?? 'it is not checked with these parameters',
        );
        continue;
      }
      this.#uncheckedReasons.set(monitor.id, watch.uncheckedReason);
      if (monitor.kind === 'always') this.#tallies.set(monitor.id, this.#tallyOf(watch));
      const group = groupOf(monitor.watch.reads?.(setup) ?? allEvents);
      group.watching = [...group.watching, { monitor, watch }];
    }
  }

  /** The findings so far, in order. */
  get found(): readonly MonitorFinding[] {
    return this.#found;
  }

  /** Returns why a monitor checked nothing in the first `eventCount` events, or null if it did check. */
  uncheckedReason(id: string, eventCount: number): string | null {
    if (this.failure !== null) return 'the code of a property has a mistake';
    return this.#uncheckedReasons.get(id)?.(eventCount) ?? null;
  }

  /**
   * Returns what a monitor examined in the first `eventCount` events, or null if it is inactive. If no later
   * event is known, it includes a deadline that has passed by `nowMicros`.
   */
  examination(id: string, eventCount: number, nowMicros = 0): Examination | null {
    const tally = this.#tallies.get(id);
    if (tally === undefined) return null;
    const overdue = eventCount >= this.#eventCount ? tally.findOverdue(nowMicros) : null;
    return { ...tally.after(eventCount), ...(overdue !== null && { overdue }) };
  }

  #tallyOf({ tally }: MonitorWatch): Tally {
    if (tally !== undefined) return tally;
    this.#stateChanges ??= new Tally({ noun: 'state change' });
    return this.#stateChanges;
  }

  observe(record: EventRecord): void {
    if (this.failure !== null) return;
    this.#eventCount = record.index + 1;
    if (this.#stateChanges !== null && changesServer(record)) this.#stateChanges.count(record);
    if (record.kind === 'intervention') {
      if (record.skipped !== undefined) return;
      this.#interventions.push(record.entry);
    }
    const known = this.#found.length;
    try {
      this.#tell(this.#all, record, undefined);
    } catch (error) {
      if (this.#protocol.builtInId) throw error;
      this.failure = propertyError(this.#current, record, error);
    }
    if (this.#found.length > known + 1) this.#sortFrom(known);
  }

  #tell(group: Group, record: EventRecord, read: readonly unknown[] | undefined): void {
    for (const watching of group.watching) {
      this.#current = watching.monitor;
      const violation = watching.watch(record, read);
      if (violation !== null) this.#find(group, watching.monitor, violation, record);
    }
    for (const each of group.within) {
      this.#current = undefined;
      const narrower = each.read(record);
      if (narrower.length > 0) this.#tell(each, record, narrower);
    }
  }

  #find(group: Group, monitor: Monitor, violation: Violation, record: EventRecord): void {
    this.#found.push(this.#findingOf(monitor, violation, record));
    group.watching = group.watching.filter((each) => each.monitor !== monitor);
  }

  #findingOf(
    monitor: Monitor,
    violation: Violation,
    { atMicros, index }: EventRecord,
  ): MonitorFinding {
    const assumption =
      monitor.kind === 'always'
        ? joinAssumptions([
            violation.assumption,
            brokenAssumption(this.#protocol, this.#sofar, monitor.id, atMicros),
          ])
        : null;
    const sentence = withAssumption(violation.sentence, assumption);
    return {
      monitor,
      atEvent: index,
      atMicros,
      violation: cleanViolation({ ...violation, sentence }),
      assumption,
    };
  }

  /** Sorts the findings of one event into the order of the protocol's monitors. */
  #sortFrom(place: number): void {
    const { monitors } = this.#protocol;
    const found = this.#found.splice(place);
    found.sort((one, other) => monitors.indexOf(one.monitor) - monitors.indexOf(other.monitor));
    this.#found.push(...found);
  }
}
