/**
 * Describes what a lossy or slow network did, by counting its lost and late messages. It is used when no single message
 * or timeout is to blame.
 */

import {
  formatCount,
  formatDuration,
  formatServers,
  toSentence,
} from '../../kit/presentation/words.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import type { BadNetwork } from '../../sim/scenario/link-condition.ts';
import { causalChainOf } from '../lookahead/causes.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import { hasTakenEffect, type RequestResult } from '../model/result.ts';
import { nameLossyOrSlowLinks } from '../text/bad-network.ts';
import { isLocalQuery } from '../text/operations.ts';
import type { HealthyNetworkBaseline } from './healthy-run.ts';
import { isLostAtRandom, isMessageFault } from './message-faults.ts';
import { propagationMicrosOf } from './spread-time.ts';

const isLostBy = (message: MessageInFlight, atMicros: Micros): boolean =>
  isLostAtRandom(message) && (message.diesAtMicros ?? 0) <= atMicros;

/** Lists the messages that were sent on lossy or slow links between the action and `untilMicros`. */
const listExposed = (
  { records, world }: Lookahead,
  { isEverywhere, links }: BadNetwork,
  untilMicros: Micros,
): readonly MessageInFlight[] => {
  const isBad = ({ from, to }: MessageInFlight): boolean =>
    (isEverywhere && ([from, to].every(isServerId) || world.linkSettings(from, to).loss > 0)) ||
    links.some((link) => link.from === from && link.to === to);
  return records.flatMap(({ atMicros, sent }) =>
    atMicros < untilMicros ? sent.filter(isBad) : [],
  );
};

/**
 * Returns a clause that counts the messages lost up to a time, or gives the longest delay, or both. Returns undefined
 * if no message was lost or late.
 */
const describeToll = (
  lookahead: Lookahead,
  bad: BadNetwork,
  untilMicros: Micros,
): string | undefined => {
  const sent = listExposed(lookahead, bad, untilMicros);
  const lost = sent.filter((each) => isLostBy(each, untilMicros));
  const late = sent.filter(
    (each) => !isLostAtRandom(each) && isMessageFault(lookahead.world.scenario, each),
  );
  const slowestMicros = late.reduce(
    (most, each) => Math.max(most, each.arrivesAtMicros - each.sentAtMicros),
    0,
  );
  const verb = late.some((each) => each.arrivesAtMicros > untilMicros) ? 'take' : 'took';
  const delay =
    bad.extraDelayMicros && late.length > 0 && `${verb} up to ${formatDuration(slowestMicros)}`;
  const [label, other] = new Set(
    lost.map(({ message }) => lookahead.log.protocol.describeMessage(message).label),
  );
  const share =
    sent.length === 1
      ? 'the only message'
      : `${lost.length} of ${formatCount(sent.length, 'message')}`;
  const loss = `${nameLossyOrSlowLinks(bad)} lost ${share}${other ? '' : ` (“${label}”)`}`;
  if (lost.length > 0) return delay ? `${loss}, while others ${delay}` : loss;
  return delay ? `messages ${delay} on ${nameLossyOrSlowLinks(bad)}` : undefined;
};

/** Says what the network did before the action, to explain harm that was already there. */
const recallToll = (lookahead: Lookahead, bad: BadNetwork): string | undefined => {
  const past = [...lookahead.eventsBefore(lookahead.fromEvent)];
  const start = past.findIndex(({ sent }) =>
    sent.some((each) => isMessageFault(lookahead.world.scenario, each)),
  );
  const toll = describeToll(
    { ...lookahead, records: past.slice(start) },
    bad,
    lookahead.fromMicros,
  );
  return toll && `Earlier, ${toll}.`;
};

/**
 * The time of an ending (the last stop after an action). `isUnharmed` is true if it reports neither harm nor a failed
 * request.
 */
interface CountedEnding {
  readonly endMicros: Micros;
  readonly isUnharmed: boolean;
}

/** Says what the network has done between the action that made it lossy or slow and that action's ending. */
export const describeNetworkEffectSinceFault = (
  lookahead: Lookahead,
  bad: BadNetwork,
  { endMicros, isUnharmed }: CountedEnding,
): string | undefined => {
  const toll = describeToll(lookahead, bad, endMicros);
  if (toll) return `Meanwhile, ${toll}.`;
  if (!isUnharmed) return recallToll(lookahead, bad);
  const links = nameLossyOrSlowLinks(bad);
  if (listExposed(lookahead, bad, lookahead.untilMicros).length === 0)
    return `So far, no new message has used ${links}.`;
  return listExposed(lookahead, bad, endMicros).length === 0
    ? `Your next request will show how the cluster copes with ${links}.`
    : `So far, the cluster copes with ${links}.`;
};

interface RequestEnding extends CountedEnding {
  readonly result: RequestResult | undefined;
  /** How the request would have gone on a healthy network. Undefined unless it would have succeeded there. */
  readonly healthy: HealthyNetworkBaseline | undefined;
}

/**
 * Says how the network affected a request whose server replies first and does its work afterwards. `toll` is the clause
 * from `describeToll`.
 */
const describeAftermath = (
  { log, records }: Lookahead,
  bad: BadNetwork,
  toll: string,
  request: OperationRecord,
  { endMicros, result }: RequestEnding,
): string => {
  if (isLocalQuery(request.operation))
    return toSentence(`${toll}, but the reply waited for no other server`);
  const past = records.filter(({ atMicros }) => atMicros <= endMicros);
  const spreadMicros = result && propagationMicrosOf(log.protocol, request, result, past);
  if (spreadMicros)
    return toSentence(
      `${toll}, ${bad.loss ? 'but others carried the update to the last server within' : 'and the update reached the last server after'} ${formatDuration(spreadMicros)}`,
    );
  const isSpread = records.some(({ sent }) =>
    sent.some(
      ({ from, operation, to }) => operation === request.id && [from, to].every(isServerId),
    ),
  );
  return bad.loss && isSpread
    ? toSentence(`${toll}, but other messages sufficed`)
    : `Meanwhile, ${toll}.`;
};

/** Says what the network did during a request and, if the client was served, what that cost it. */
export const describeNetworkEffectOnRequest = (
  lookahead: Lookahead,
  bad: BadNetwork,
  request: OperationRecord,
  ending: RequestEnding,
): string => {
  const { completedAtMicros, completedByEvent, invokedAtMicros, outcome } = request;
  const { endMicros, healthy, isUnharmed, result } = ending;
  const missing = result?.missing ?? [];
  const links = nameLossyOrSlowLinks(bad);
  const replyMicros = completedAtMicros ?? endMicros;
  const time = formatDuration(replyMicros - invokedAtMicros);
  const usual = healthy && formatDuration(healthy.replyMicros);
  // Allow one message delay, because two healthy runs also differ a little.
  const isSlower =
    healthy && replyMicros - invokedAtMicros > healthy.replyMicros + lookahead.log.delayMicros;
  const took = `took ${time}${isSlower && usual !== time ? ` instead of ${usual}` : ''}`;
  const path = causalChainOf(completedByEvent ?? -1, lookahead);
  const hops = path.flatMap((each) => (each.kind === 'deliver' ? each.message : []));
  const exposed = listExposed(lookahead, bad, endMicros);
  const late = hops.filter(
    (each) => bad.extraDelayMicros && isMessageFault(lookahead.world.scenario, each),
  );
  if (isUnharmed && late.length > 0)
    return `The reply ${took}, because it waited for ${formatCount(late.length, 'late message')} on ${links}.`;
  const hasTimer = path.some(({ kind }) => kind === 'timer');
  // If the reply waited for no timer and no message between servers, the store replies first and does its work
  // afterwards.
  const repliesFirst = !hasTimer && !hops.some(({ from, to }) => [from, to].every(isServerId));
  const isOverAtReply = outcome !== 'ok' || (isUnharmed && !repliesFirst);
  const toll =
    (isOverAtReply && describeToll(lookahead, bad, replyMicros)) ||
    describeToll(lookahead, bad, endMicros);
  if (toll === undefined)
    return (
      (!isUnharmed && recallToll(lookahead, bad)) ||
      (exposed.length === 0
        ? `The request did not use ${links}.`
        : `By chance, ${links} ${bad.loss ? 'lost' : 'delayed'} no message this time.`)
    );
  if (outcome !== 'ok' && usual)
    return toSentence(`${toll}, and on a healthy network the request would have succeeded`);
  // Compare the results and not the replies, because in the two generals' problem the client is answered at dawn
  // whatever they have decided.
  if (
    result &&
    !hasTakenEffect(result) &&
    result.holders === null &&
    healthy?.result?.effect === 'done' &&
    !isLocalQuery(request.operation)
  )
    return toSentence(
      `${toll}, which changed the result: a healthy network gives “${healthy.result.label}”`,
    );
  const astray = exposed.filter((each) => isLostBy(each, endMicros) && missing.includes(each.to));
  const receivers = missing.filter((id) => astray.some(({ to }) => to === id));
  if (outcome === 'ok' && astray.length > 0)
    return toSentence(`${toll}, including ${astray.length} to ${formatServers(receivers)}`);
  if (!isUnharmed) return `Meanwhile, ${toll}.`;
  if (repliesFirst) return describeAftermath(lookahead, bad, toll, request, ending);
  if (!describeToll(lookahead, bad, replyMicros))
    return toSentence(`${toll}, but only after the reply`);
  if (hasTimer && !isSlower && result && result.label === healthy?.result?.label)
    return toSentence(`${toll}, but that did not change the result`);
  if (usual === time) return toSentence(`${toll}, but that did not delay the reply`);
  return toSentence(
    hasTimer || !bad.loss
      ? `${toll}, and the reply ${took}`
      : `${toll}, but other messages sufficed, and the reply ${took}`,
  );
};
