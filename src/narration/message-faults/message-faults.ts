import type { Micros } from '../../sim/data/time.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { ownLinkSettings } from '../../sim/scenario/link-condition.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';

/** Returns the time by which a healthy link would have delivered a message. */
export const expectedArrivalMicrosOf = (
  scenario: Scenario,
  { from, sentAtMicros, to }: MessageInFlight,
): Micros => sentAtMicros + ownLinkSettings(scenario, from, to).latencyMicros[1];

/** Whether the network loses a message at random, and not at a cut or a crashed server. */
export const isLostAtRandom = ({ lossReason }: MessageInFlight): boolean => lossReason === 'loss';

/**
 * Whether a message suffers a message fault: the network loses it at random, or it takes longer than on a healthy link.
 */
export const isMessageFault = (scenario: Scenario, message: MessageInFlight): boolean =>
  isLostAtRandom(message) ||
  (message.lossReason === null &&
    message.copy === 0 &&
    message.arrivesAtMicros > expectedArrivalMicrosOf(scenario, message));

/**
 * Lists the lost and late messages of a lookahead, in the order of sending. The lookahead's world must be at the
 * action.
 */
export const listMessageFaults = ({ records, world }: Lookahead): readonly MessageInFlight[] =>
  [
    ...world.messages().toSorted((one, other) => one.cause - other.cause),
    ...records.flatMap(({ sent }) => sent),
  ].filter((message) => isMessageFault(world.scenario, message));

/** Whether any server is down or paused, any link is cut, or all messages are being held. */
export const hasCrashPauseCutOrHold = ({ world }: Lookahead): boolean =>
  world.isHolding ||
  world.cutLinks().length > 0 ||
  world.nodeIds.some((id) => ['down', 'paused'].includes(world.node(id).status));

/** Returns a key that is equal for messages of one type on one link. */
export const linkAndTypeKeyOf = ({ from, message, to }: MessageInFlight): string =>
  `${from}>${to} ${message.type}`;

/** Lists the user's requests that a lookahead's action sends, or that are still unanswered at that action. */
export const openUserRequestsOf = ({ fromEvent, requests }: Lookahead): Lookahead['requests'] =>
  requests.filter(({ completedByEvent }) => (completedByEvent ?? fromEvent) >= fromEvent);

/**
 * Whether a lost or late message gets a caption of its own, and repeated elections share one. This depends on how the
 * network was made bad, which nothing else here does: a lecture may use a saved URL of any run, so older runs must keep
 * the same presses of Next.
 */
export const hasMessageFaultStops = ({ world }: Lookahead): boolean =>
  world.degradation !== undefined;
