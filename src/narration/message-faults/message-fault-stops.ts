import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { badNetworkOf } from '../../sim/scenario/link-condition.ts';
import { causalChainOf } from '../lookahead/causes.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { InterruptibleTask } from '../lookahead/task.ts';
import {
  type MessageFault,
  MIN_STOP_GAP_MICROS,
  type NarrationStop,
  UNMARKED_STOP_DEFAULTS,
} from '../model/stop.ts';
import { mergeStopSubjects } from '../model/subjects.ts';
import type { PhaseOccurrence } from '../phases/occurrences.ts';
import { describeMessageFaults, describePastMessageFaults } from './describe-message-faults.ts';
import {
  isLostAtRandom,
  linkAndTypeKeyOf,
  listMessageFaults,
  openUserRequestsOf,
} from './message-faults.ts';
import {
  findTimeoutCause,
  type MessageFaultSearch,
  type TimerFiredEvent,
} from './timeout-cause.ts';
import { describeBlamedMessages } from './whole-reason.ts';

/**
 * Only this many of the timeouts after an action are searched for a cause, since each search runs several simulations.
 */
const MAX_SEARCHES = 4;

/** A step that gets a caption. `noteId` is null for a step without a note, such as a client's retry. */
interface Step {
  readonly record: EventRecord;
  readonly noteId: string | null;
}

/**
 * Returns a stop (a moment at which Next pauses) that blames some lost or late messages for a later step. The stop
 * comes when the last of them is lost. For a late message it comes just before the step, while the message is still in
 * flight.
 */
const toStop = (
  { fromEvent, log, records }: Lookahead,
  messages: readonly MessageInFlight[],
  { atMicros: stepMicros, index: stepEvent }: EventRecord,
  consequence: { readonly future: string; readonly past: string },
  reasonAt: (atMicros: Micros) => string = () => describePastMessageFaults(log.protocol, messages),
): NarrationStop => {
  const atMicros = Math.max(
    ...messages.map(
      ({ arrivesAtMicros, diesAtMicros, sentAtMicros }) =>
        diesAtMicros ??
        Math.max(sentAtMicros, Math.min(arrivesAtMicros, stepMicros) - 2 * MIN_STOP_GAP_MICROS),
    ),
  );
  return {
    ...UNMARKED_STOP_DEFAULTS,
    type: 'outcome',
    kind: 'lost',
    messageFault: {
      messages,
      stepEvent,
      recollection: `Earlier, ${reasonAt(stepMicros)}, so ${consequence.past}.`,
    },
    atMicros,
    event: records.findLast((each) => each.atMicros <= atMicros)?.index ?? fromEvent - 1,
    text: `${messages.every(isLostAtRandom) ? reasonAt(atMicros) : describeMessageFaults(log.protocol, messages)}, so ${consequence.future}.`,
    subject: mergeStopSubjects({ messages, nodes: messages.flatMap(({ from, to }) => [from, to]) }),
  };
};

/**
 * Whether a timer may be periodic: it sets itself again, and neither suspects nor aborts anything. A gossip cycle
 * fires whatever the network does, so a lost message is blamed only if delivering it stops the timer from firing.
 */
const mayBePeriodic = ({ effects, timer }: TimerFiredEvent): boolean =>
  effects.some((each) => each.kind === 'setTimer' && each.timer === timer) &&
  !effects.some(
    (each) => each.kind === 'note' && (each.outcome === 'suspected' || each.outcome === 'aborted'),
  );

function* explainTimeout(
  steps: readonly Step[],
  search: MessageFaultSearch,
  lookahead: Lookahead,
): InterruptibleTask<NarrationStop | undefined> {
  const timeouts = steps.flatMap(({ noteId, record }) =>
    record.kind === 'timer' ? { noteId, record } : [],
  );
  for (const { noteId, record } of timeouts.slice(0, MAX_SEARCHES)) {
    const messages = yield* findTimeoutCause(search, record, mayBePeriodic(record) ? null : noteId);
    if (messages.length > 0)
      return toStop(
        lookahead,
        messages,
        record,
        {
          future: `${record.node} will time out`,
          past: `${record.node} timed out`,
        },
        (atMicros) =>
          describeBlamedMessages(lookahead, messages, search.messageFaults, {
            ...record,
            atMicros,
          }),
      );
  }
  return undefined;
}

/** Finds a step that had to wait for a lost message to be sent again, and returns a stop that says so. */
const explainResend = (
  steps: readonly Step[],
  { messageFaults }: MessageFaultSearch,
  lookahead: Lookahead,
): NarrationStop | undefined => {
  for (const { record } of steps) {
    if (record.kind !== 'deliver') continue;
    const { message } = record;
    const copies = messageFaults.filter(
      (each) =>
        isLostAtRandom(each) &&
        each.arrivesAtMicros < message.sentAtMicros &&
        linkAndTypeKeyOf(each) === linkAndTypeKeyOf(message) &&
        isSameValue(each.message, message.message),
    );
    // An equal message that arrived earlier, such as a heartbeat, shows that the step did not wait for this one.
    const isFirstToArrive =
      copies.length > 0 &&
      !lookahead.records.some(
        (each) =>
          each.kind === 'deliver' &&
          each.index < record.index &&
          linkAndTypeKeyOf(each.message) === linkAndTypeKeyOf(message) &&
          isSameValue(each.message.message, message.message),
      );
    if (!isFirstToArrive) continue;
    const again = copies.length === 1 ? 'it again' : 'another';
    return toStop(lookahead, copies, record, {
      future: `${message.to} must wait until ${message.from} sends ${again}`,
      past: `${message.from} had to send ${again}`,
    });
  }
  return undefined;
};

/**
 * Prepares to search a lookahead for the lost or late messages behind its steps. Returns undefined if the network is
 * healthy. The lookahead's world must be at the action.
 */
export const beginMessageFaultSearch = (
  run: Run,
  lookahead: Lookahead,
): MessageFaultSearch | undefined => {
  const { fromEvent, records, untilMicros, world } = lookahead;
  const network = badNetworkOf(world, world.nodeIds);
  const fork = () => {
    const copy = run.fork(fromEvent);
    copy.prolong(Math.max(run.scenario.untilMicros, untilMicros));
    return copy;
  };
  return network && { fork, network, records, messageFaults: listMessageFaults(lookahead) };
};

/**
 * Whether a message fault is unrelated to the user's requests: it involves none of their messages, and its effect comes
 * only after their replies.
 */
const isAside = ({ messages, stepEvent }: MessageFault, lookahead: Lookahead): boolean => {
  const requests = openUserRequestsOf(lookahead);
  return (
    requests.length > 0 &&
    requests.every(
      ({ completedByEvent, id }) =>
        (completedByEvent ?? stepEvent) < stepEvent &&
        messages.every(({ operation }) => operation !== id),
    )
  );
};

/**
 * Returns a stop for the message fault that caused the first timeout among the steps after an action, or else for one
 * that caused a retransmission.
 * @param others the steps without a note: a client's retries, and the changes of state in a user's machine
 */
export function* findMessageFaultStop(
  search: MessageFaultSearch,
  lookahead: Lookahead,
  occurrences: readonly PhaseOccurrence[],
  others: readonly NarrationStop[],
): InterruptibleTask<NarrationStop | undefined> {
  const steps: readonly Step[] = [
    ...occurrences.map(({ notes: [{ id, record }] }) => ({ record, noteId: id })),
    // Leave out a retry that follows a refusal, since that is not a timeout.
    ...others.flatMap(({ event, retry }) => {
      const [record, cause] = causalChainOf(event, lookahead);
      return record && !(retry && cause?.kind === 'deliver') ? { record, noteId: null } : [];
    }),
  ];
  const stop =
    (yield* explainTimeout(steps, search, lookahead)) ?? explainResend(steps, search, lookahead);
  return stop?.messageFault && isAside(stop.messageFault, lookahead)
    ? { ...stop, text: `Apart from the request, ${stop.text}` }
    : stop;
}

/** Appends the sentence about a message fault that has no stop of its own to the caption of the step that it caused. */
export const mergeMessageFaultIntoStep = (
  stops: readonly NarrationStop[],
  messageFault: MessageFault | undefined,
  lookahead: Lookahead,
  endingMicros: Micros,
): readonly NarrationStop[] => {
  if (!messageFault || isAside(messageFault, lookahead)) return stops;
  const record = lookahead.records[messageFault.stepEvent - lookahead.fromEvent];
  const step = stops.find(
    ({ beganAtMicros, event }) =>
      event === messageFault.stepEvent ||
      (event > messageFault.stepEvent && beganAtMicros === record?.atMicros),
  );
  // A step just before the ending (the last stop) shares the ending's caption, which gives its own reason.
  if (!step || endingMicros - step.atMicros <= MIN_STOP_GAP_MICROS) return stops;
  return stops.map((stop) =>
    stop === step ? { ...stop, text: `${stop.text} ${messageFault.recollection}` } : stop,
  );
};
