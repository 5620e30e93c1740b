import type { OperationRecord } from '../../sim/clients/operation.ts';
import { clamp } from '../../sim/data/arithmetic.ts';
import { isServerId, type NodeId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { effectsByKind } from '../../sim/machine/effects-by-kind.ts';
import { type EventRecord, type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { QueuedMessage } from '../../sim/world/state.ts';
import type { CriticalPathActivity, CriticalPathOrigin, CriticalPathStep } from './request-wait.ts';

/**
 * A critical path: the chain of events that led to the end of a request, oldest first, and the intervals between them.
 */
export interface CriticalPath {
  readonly events: readonly EventRecord[];
  readonly steps: readonly CriticalPathStep[];
  readonly origin: CriticalPathOrigin | null;
}

/** A step without its start time, which is the end of the previous step. */
type StepEnd = CriticalPathActivity & Pick<CriticalPathStep, 'node' | 'toMicros'>;

/** Returns when a message left its sender. That is later than it was sent if the cost model keeps the sender busy. */
export const departureMicrosOf = (
  message: MessageInFlight & Pick<QueuedMessage, 'departsAtMicros'>,
): Micros => message.departsAtMicros ?? message.sentAtMicros;

/**
 * If an event's node resumed at the instant of the event, returns the time at which it had been paused. Otherwise
 * returns null.
 */
const pauseBefore = ({ interventions }: Run, event: EventRecord): Micros | null => {
  let pausedAtMicros: Micros | null = null;
  for (const { atMicros, entry, index, node } of interventions) {
    if (node !== event.node || index > event.index) continue;
    const { kind } = entry.intervention;
    if (kind === 'pause') pausedAtMicros ??= atMicros;
    else if (kind === 'resume' && atMicros === event.atMicros) return pausedAtMicros;
    else if (kind === 'resume' || kind === 'kill') pausedAtMicros = null;
  }
  return null;
};

/**
 * Returns when a message originally reached its receiver. Delivering a held message by hand overwrites that time, so it
 * is read from the action's record.
 */
const arrivalMicrosOf = ({ interventions }: Run, message: MessageInFlight): Micros => {
  const forced = interventions.find(
    ({ entry, touched }) =>
      entry.intervention.kind === 'deliverNow' &&
      touched &&
      messageIdOf(touched) === messageIdOf(message),
  );
  return Math.min(message.arrivesAtMicros, (forced?.touched ?? message).arrivesAtMicros);
};

/** Returns when a node's CPU had finished the work of an event. No record has this, so it takes a replay. */
const cpuFreeMicrosOf = (run: Run, event: number, node: NodeId): Micros =>
  (run.scenario.costs &&
    run
      .fork(event + 1)
      .checkpoint()
      .nodes.find(({ id }) => id === node)?.cpuFreeAtMicros) ??
  0;

/** Divides the time between an event's cause and the event into steps, such as queueing and transmission. */
const divideGap = (run: Run, event: EventRecord, node: NodeId): readonly StepEnd[] => {
  const { atMicros, cause, index, sent } = event;
  const pausedAtMicros = pauseBefore(run, event);
  const reason = pausedAtMicros === null ? 'held' : 'paused';
  const rest: StepEnd = { kind: 'queued', reason, node, toMicros: atMicros };
  switch (event.kind) {
    case 'deliver': {
      const { message } = event;
      const kind = isServerId(message.from) && isServerId(node) ? 'servers' : 'client';
      return [
        {
          kind: 'queued',
          reason: 'busy',
          node: message.from,
          toMicros: departureMicrosOf(message),
        },
        { kind, message: messageIdOf(message), node, toMicros: arrivalMicrosOf(run, message) },
        rest,
      ];
    }
    case 'diskDone':
      return [
        { kind: 'queued', reason: 'busy', node, toMicros: cpuFreeMicrosOf(run, cause, node) },
        { kind: 'disk', node, toMicros: pausedAtMicros ?? atMicros },
        rest,
      ];
    case 'timer': {
      const { timer } = event;
      const overdue = pausedAtMicros === null ? [] : run.fork(index).node(node).timers;
      const toMicros = overdue.find(({ name }) => name === timer)?.firesAtMicros ?? atMicros;
      const isRetry = !isServerId(node) && effectsByKind(event.effects).ends.length === 0;
      const asked = isRetry ? sent.filter(({ copy }) => copy === 0).map(({ to }) => to) : [];
      return [{ kind: 'timer', timer, asked, node, toMicros }, rest];
    }
    default:
      return [rest];
  }
};

const requestBegunBy = ({ effects }: EventRecord): string | undefined =>
  effectsByKind(effects).invocations.map(({ request }) => operationIdOf(request))[0];

/** Follows causes back from the end of a request, until its start, an action or another request. */
const followCauses = (
  { records }: Run,
  { completedByEvent, invokedByEvent }: OperationRecord,
): readonly EventRecord[] => {
  const events: EventRecord[] = [];
  for (let event = records.at(completedByEvent ?? -1); event; event = records.at(event.cause)) {
    if (event.kind === 'intervention' && events.at(-1)?.kind !== 'deliver') break;
    events.push(event);
    if (event.cause < invokedByEvent || (events.length > 1 && requestBegunBy(event))) break;
  }
  return events.reverse();
};

/**
 * Returns the time from which an event was waiting only for its node to resume. If its node was not paused, returns the
 * event's own time.
 */
const stalledSince = (run: Run, event: EventRecord): Micros => {
  const pausedAtMicros = pauseBefore(run, event);
  if (pausedAtMicros === null || event.node === null) return event.atMicros;
  const work = divideGap(run, event, event.node).at(-2);
  return Math.max(pausedAtMicros, work?.toMicros ?? 0);
};

const originOf = (run: Run, own: OperationRecord, first: EventRecord): CriticalPathOrigin => {
  const stalledMicros = stalledSince(run, first);
  if (first.node && stalledMicros < first.atMicros && stalledMicros <= own.invokedAtMicros)
    return { kind: 'action', isResume: true, node: first.node, request: null };
  const begun = requestBegunBy(first);
  const served = begun ?? (first.kind === 'timer' ? run.records.at(first.cause) : first)?.operation;
  const other = run.operations.find(({ id }) => id === served && id !== own.id);
  const request = other ? { id: other.id, client: other.client, operation: other.operation } : null;
  const node = first.node ?? own.client;
  if (begun && first.index !== own.completedByEvent) return { kind: 'request', node, request };
  switch (first.kind) {
    case 'timer':
      return {
        kind: 'timer',
        timer: first.timer,
        isForced: first.byHand,
        node,
        // Do not name an earlier request of the same client as the origin, because any of those may have reset the
        // timer.
        request: request?.client === own.client ? null : request,
      };
    case 'deliver': {
      const { from } = first.message;
      return { kind: isServerId(from) ? 'message' : 'request', node: from, request };
    }
    case 'diskDone':
      return { kind: 'disk', node, request };
    default:
      return { kind: first.kind === 'start' ? 'start' : 'action', node, request };
  }
};

/**
 * Whether the next step is only another tick of the same periodic timer at a server, so that the two steps can be
 * merged.
 */
const isNextTick = (last: CriticalPathStep, next: StepEnd): boolean =>
  last.kind === 'timer' &&
  next.kind === 'timer' &&
  last.timer === next.timer &&
  isServerId(next.node);

/** Returns a request's critical path. It is empty if the request has not ended. */
export const findCriticalPath = (run: Run, request: OperationRecord): CriticalPath => {
  const events = followCauses(run, request);
  const [first] = events;
  const origin =
    first && first.index !== request.invokedByEvent ? originOf(run, request, first) : null;
  const awaitsTimer = origin?.kind === 'timer' && !origin.isForced;
  const steps: CriticalPathStep[] = [];
  for (const event of events) {
    const node = event.node ?? request.client;
    const ends: readonly StepEnd[] =
      event === first && !awaitsTimer
        ? [
            { kind: 'other', node, toMicros: stalledSince(run, event) },
            { kind: 'queued', reason: 'paused', node, toMicros: event.atMicros },
          ]
        : divideGap(run, event, node);
    for (const end of ends) {
      const last = steps.at(-1);
      const fromMicros = last?.toMicros ?? request.invokedAtMicros;
      const toMicros = clamp(end.toMicros, fromMicros, event.atMicros);
      if (last && isNextTick(last, end)) steps[steps.length - 1] = { ...last, toMicros };
      else if (toMicros > fromMicros || 'message' in end)
        steps.push({ ...end, fromMicros, toMicros });
    }
  }
  return { events, steps, origin };
};
