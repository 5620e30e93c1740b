import { isChanged, withoutChanges } from '../../sim/changes/changes.ts';
import { type OperationRecord, operationText } from '../../sim/clients/operation.ts';
import { OperationsLog } from '../../sim/clients/operations-log.ts';
import { type Micros, seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { monitorSetupOf } from '../../sim/run/monitoring.ts';
import { endsRunEarly, ScenarioError } from '../../sim/scenario/errors.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { MAX_RUN_MICROS, type Scenario } from '../../sim/scenario/scenario.ts';
import { World } from '../../sim/world/world.ts';

/** The ID of the verdict that a changed algorithm stops answering. */
export const STALL = 'keeps-answering';

/** A request that a changed algorithm does not serve, although the original does. */
export interface UnservedRequest {
  readonly request: OperationRecord;
  /** When the client gave up, was refused, or had waited for the whole deadline. */
  readonly atMicros: Micros;
  readonly sentence: string;
}

/** A longer replay would block the page, so such a run is not judged. */
const MAX_EVENTS = 100_000;

/** The most times that a request is repeated within the deadline. */
const RETRIES = 10;

/** Returns the time that a cluster gets to answer: the original's longest deadline for progress, in whole seconds. */
export const answerDeadlineMicros = (protocol: Protocol, scenario: Scenario): Micros => {
  const setup = monitorSetupOf(protocol, scenario);
  const bounds = protocol.monitors.map(({ boundMicros }) => boundMicros?.(setup) ?? 0);
  return seconds(Math.ceil(Math.max(1, ...bounds) / seconds(1)));
};

/** A run that goes on after its script, with no further fault. */
class SettledRun {
  readonly #world: World;
  readonly #log: OperationsLog;
  readonly #settledMicros: Micros;

  constructor(protocol: Protocol, scenario: Scenario) {
    this.#log = new OperationsLog(protocol);
    this.#world = new World(
      protocol,
      { ...scenario, script: [], untilMicros: MAX_RUN_MICROS },
      { onRecord: (record) => this.#log.observe(record) },
    );
    for (const { atMicros, intervention } of scenario.script) {
      this.#advance(atMicros - this.#world.nowMicros);
      this.#apply(intervention);
    }
    this.#settledMicros = this.#world.nowMicros;
  }

  get eventCount(): number {
    return this.#world.eventCount;
  }

  /** Waits for the first request since the last action, or else for the latest before it, and returns it. */
  awaitRequest(waitMicros: Micros): OperationRecord | undefined {
    const next = (): OperationRecord | undefined =>
      this.#log.records.find(({ invokedAtMicros }) => invokedAtMicros >= this.#settledMicros);
    this.#advance(waitMicros, () => (next()?.outcome ?? 'open') !== 'open');
    return next() ?? this.#log.records.at(-1);
  }

  /** Repeats a request, and returns whether it never succeeds. One failure alone could be bad luck, as in a split vote. */
  keepsFailing(
    { client, operation, invokedByEvent }: OperationRecord,
    waitMicros: Micros,
  ): boolean {
    const attempts = (): readonly OperationRecord[] =>
      this.#log.records.filter(
        (each) =>
          each.client === client &&
          each.operation.kind === operation.kind &&
          each.invokedByEvent >= invokedByEvent,
      );
    for (let retry = 0; retry < RETRIES; retry++) {
      if (attempts().at(-1)?.outcome !== 'open')
        this.#apply({ kind: 'operation', client, operation });
      this.#advance(waitMicros / RETRIES);
      if (attempts().some(({ outcome }) => outcome === 'ok')) return false;
    }
    // A network that still holds every message has not settled.
    return !this.#world.isHolding && this.#world.eventCount < MAX_EVENTS;
  }

  #advance(byMicros: Micros, isDone: () => boolean = () => false): void {
    const world = this.#world;
    const goal = Math.min(MAX_RUN_MICROS, world.nowMicros + byMicros);
    while (world.eventCount < MAX_EVENTS && !isDone()) {
      if (world.step(goal)) continue;
      world.moveTo(goal);
      return;
    }
  }

  /** Skips an action on a message or timer that this algorithm does not have. */
  #apply(intervention: Intervention): void {
    try {
      this.#world.intervene(this.#world.entryFor(intervention), []);
    } catch (error) {
      if (!(error instanceof ScenarioError) || endsRunEarly(error)) throw error;
    }
  }
}

const describeStall = (
  { client, operation, outcome }: OperationRecord,
  waitMicros: Micros,
): string =>
  `${client}’s request “${operationText(operation)}” ${outcome === 'fail' ? 'fails' : 'gets no result'}, and retrying for another ${waitMicros / seconds(1)} s does not help. After the same actions, the original algorithm serves its client.`;

const describeSilence = ({ client, operation }: OperationRecord): string =>
  `${client}’s request “${operationText(operation)}” gets no reply. After the same actions, the original algorithm reports a failure to its client.`;

/**
 * Returns the request at which a changed algorithm stops answering after the script's last action, or null.
 * It simulates both algorithms beyond the end of the scenario.
 */
export const findStall = (protocol: Protocol, given: Scenario): UnservedRequest | null => {
  if (!isChanged(given)) return null;
  const scenario = { ...given, script: given.script.toSorted((a, b) => a.atMicros - b.atMicros) };
  const settledMicros = scenario.script.at(-1)?.atMicros ?? 0;
  const waitMicros = answerDeadlineMicros(protocol, scenario);
  try {
    const changed = new SettledRun(protocol, scenario);
    const request = changed.awaitRequest(waitMicros);
    if (request === undefined || request.outcome === 'ok') return null;
    const stall = {
      request: { ...request },
      atMicros: Math.max(settledMicros, request.completedAtMicros ?? settledMicros + waitMicros),
      sentence: describeStall(request, waitMicros),
    };
    const original = new SettledRun(protocol, withoutChanges(scenario));
    const outcome = original.awaitRequest(waitMicros)?.outcome;
    // An abort is an answer too.
    if (
      outcome === 'fail' &&
      request.outcome !== 'fail' &&
      request.invokedAtMicros >= settledMicros
    )
      return { ...stall, sentence: describeSilence(request) };
    if (outcome !== 'ok' || !changed.keepsFailing(request, waitMicros)) return null;
    // The original may have answered before a fault that it would not survive either.
    const probe = { ...request, invokedByEvent: original.eventCount };
    return original.keepsFailing(probe, waitMicros) ? null : stall;
  } catch (error) {
    // A run that stops with an error reports that error instead.
    if (error instanceof ScenarioError) return null;
    throw error;
  }
};
