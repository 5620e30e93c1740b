/**
 * Chooses the one reason that an ending (the last caption after an action) gives on a lossy or slow network. In order
 * of preference, that is a timeout shorter than the network's delay, the lost or late messages that mattered, or a
 * count of such messages. A broken assumption takes priority over all three, but only the run's monitors can find one,
 * so `stops/violation-stops.ts` substitutes it later.
 */

import { formatDuration } from '../../kit/presentation/words.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { InterruptibleTask } from '../lookahead/task.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { harmOfClaim, reportsDamageOrBlock, selectMainRequestClaim } from '../model/harm.ts';
import type { BadNetworkExplanation, MessageFault } from '../model/stop.ts';
import {
  describeNetworkEffectOnRequest,
  describeNetworkEffectSinceFault,
} from './count-message-faults.ts';
import { findHealthyNetworkBaseline, type SingleRequestJudge } from './healthy-run.ts';
import { hasCrashPauseCutOrHold, isLostAtRandom, isMessageFault } from './message-faults.ts';
import { findOutlastedTimeout } from './outlasted-timeout.ts';
import { findMessagesThatDelayedRequest } from './request-cause.ts';
import type { MessageFaultSearch } from './timeout-cause.ts';

/** The ending for which to find a reason, and the means to search for one. */
interface ReasonInput {
  readonly run: Run;
  readonly judge: SingleRequestJudge;
  readonly search: MessageFaultSearch;
  readonly claims: readonly CaptionClaim[];
  readonly atMicros: Micros;
  readonly eventCount: number;
  /**
   * The lost or late messages that caused the first timeout or retransmission after the action, whether or not they
   * concern the request.
   */
  readonly first: MessageFault | undefined;
}

/**
 * Finds the first step, between the action and `untilEvent`, in which a server suspects another or a new leader is
 * elected.
 */
const findSuspicion = (
  { fromEvent, log, notes }: Lookahead,
  untilEvent: number,
): EventRecord | undefined =>
  notes.find(
    ({ effect: { outcome }, record: { index } }) =>
      index >= fromEvent &&
      index < untilEvent &&
      (outcome === 'suspected' || (outcome === 'elected' && log.protocol.needsLeader)),
  )?.record;

const isLate = (messageFault: MessageFault | undefined): boolean =>
  messageFault !== undefined && !messageFault.messages.every(isLostAtRandom);

/** Returns an ending's reason, or undefined if a crash or a cut explains it as well as the network does. */
export function* findNetworkReason(
  lookahead: Lookahead,
  { atMicros, claims: news, eventCount, first, judge, run, search }: ReasonInput,
): InterruptibleTask<BadNetworkExplanation | undefined> {
  const { fromEvent, log, records, world } = lookahead;
  const { claims, fate } = selectMainRequestClaim(news);
  const request = fate?.request;
  const lastEvent = request?.completedByEvent ?? eventCount - 1;
  const last = records[lastEvent - fromEvent];
  // If the request had its reply before the action, none of the later messages can be blamed for it.
  const isFollowed = request !== undefined && last !== undefined;
  const blamed = isFollowed
    ? yield* findMessagesThatDelayedRequest(search, lookahead, request, last)
    : first;
  const isUnharmed = (request?.outcome ?? 'ok') === 'ok' && !claims.some(harmOfClaim);
  const hasFailed = (request?.outcome ?? 'ok') !== 'ok' || claims.some(reportsDamageOrBlock);
  const isAlone = !hasCrashPauseCutOrHold(lookahead);
  const findTimeout = (untilEvent: number): EventRecord | undefined =>
    (first !== undefined &&
      isLate(first) &&
      first.stepEvent < untilEvent &&
      records[first.stepEvent - fromEvent]) ||
    findSuspicion(lookahead, untilEvent);
  const hasLateMessage = (): boolean =>
    [...lookahead.eventsBefore(eventCount)].some(({ sent }) =>
      sent.some((each) => !isLostAtRandom(each) && isMessageFault(world.scenario, each)),
    );
  const isTooSlow =
    isLate(blamed) || (isAlone && (hasFailed || findTimeout(eventCount)) && hasLateMessage());
  const outlasted = isTooSlow ? findOutlastedTimeout(lookahead) : undefined;
  // Suggest longer timeouts also if this request was lucky, but the network has already caused a needless election.
  const fault = log.outcomes.findLast(
    ({ action, event }) => action && action.intervention.kind !== 'operation' && event < fromEvent,
  );
  const wasTooSlow =
    isAlone &&
    fault?.action?.intervention.kind === 'setLink' &&
    findSuspicion({ ...lookahead, fromEvent: fault.event }, fromEvent);
  const timeoutFactor = (wasTooSlow ? findOutlastedTimeout(lookahead) : outlasted)?.factor;
  const common = { messages: [], stepEvent: lastEvent, timeoutFactor };
  if (outlasted && (hasFailed || !isFollowed))
    return { ...common, kind: 'timeout', recollection: outlasted.text };
  if (outlasted && isFollowed) {
    const early = findTimeout(lastEvent + 1);
    const step = early ?? findTimeout(eventCount);
    // Name the server only for a timer event, because the winner of an election need not be the server that timed out.
    const expiry = `a timeout expired${step?.kind === 'timer' ? ` at ${step.node}` : ''}`;
    const when = early ? 'meanwhile' : 'later';
    const time = formatDuration(last.atMicros - request.invokedAtMicros);
    return {
      ...common,
      kind: 'timeout',
      recollection: `The reply took ${time}, and ${expiry} ${when}: ${outlasted.text}`,
    };
  }
  if (blamed) return { ...common, ...blamed, kind: 'messages' };
  if (!isAlone && !isUnharmed) return undefined;
  const opening = log.outcomes.findLast(({ action, event }) => action && event < fromEvent);
  const { intervention, leavesBadLinks } = opening?.action ?? {};
  const isAboutLinks = intervention?.kind === 'setLink' || (leavesBadLinks && !isUnharmed);
  if (!isFollowed && !isAboutLinks) return undefined;
  const recollection = isFollowed
    ? describeNetworkEffectOnRequest(lookahead, search.network, request, {
        endMicros: atMicros,
        isUnharmed,
        result: fate?.result,
        healthy: isAlone
          ? yield* findHealthyNetworkBaseline(run, judge, lookahead, request)
          : undefined,
      })
    : describeNetworkEffectSinceFault(lookahead, search.network, {
        endMicros: atMicros,
        isUnharmed,
      });
  return recollection ? { ...common, kind: 'count', recollection } : undefined;
}
