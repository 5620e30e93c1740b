import { inNodeOrder } from '../../kit/replica/quorum.ts';
import type { ClientContext } from '../../sim/clients/client.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import { effectsByKind } from '../../sim/machine/effects-by-kind.ts';
import type { ReplyMessage } from '../../sim/machine/wire.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { LastDeliveryPerLink, quorumProofOf } from '../model/proof.ts';
import {
  decisionKeyOf,
  type FinishedQuorum,
  pendingQuorumTallies,
  QuorumLog,
} from '../model/quorum-log.ts';
import type { QuorumDuringWait } from './request-wait.ts';

/** The arrival of a message. */
export type MessageArrival = Extract<EventRecord, { readonly kind: 'deliver' }>;

/** A quorum with the answers that it counted. */
export interface CriticalPathQuorum extends QuorumDuringWait {
  readonly event: number;
  /** The types of message that count towards this quorum. */
  readonly types: readonly string[];
  readonly answers: readonly MessageArrival[];
}

/** Whether a delivery added its sender to a quorum's tally. A later reply to a heartbeat has the same type, but does not. */
const addsSender = (
  protocol: Protocol,
  quorum: FinishedQuorum,
  { after, before, message }: MessageArrival,
): boolean => {
  const counts = (state: NodeState | null): boolean | undefined =>
    (state ? pendingQuorumTallies(protocol, state) : [])
      .find((tally) => decisionKeyOf(tally) === decisionKeyOf(quorum))
      ?.counts.some(({ have }) => have.includes(message.from));
  return counts(after) === true && !counts(before);
};

const serverQuorums = (
  protocol: Protocol,
  event: EventRecord,
  received: readonly MessageArrival[],
): readonly CriticalPathQuorum[] => {
  const { notes } = effectsByKind(event.effects);
  const deliveries = new LastDeliveryPerLink();
  for (const { message } of received) deliveries.take(message);
  const log = new QuorumLog(protocol, 0);
  const proof = quorumProofOf(protocol, event, notes, deliveries);
  // Treat a checklist, such as every participant's vote, as a quorum, because a client waits for it in the same way.
  const meters = proof?.meters.map((meter) => ({ ...meter, isChecklist: false })) ?? [];
  log.takeNotes(event, notes, proof && { ...proof, meters });
  const types = notes.flatMap(({ quorum = [] }) => quorum);
  if (event.kind === 'deliver') types.push(event.message.message.type);
  // Keep only the last quorum. One answer can commit several entries, but that is a single moment in the wait.
  return log.past.slice(-1).map((quorum) => {
    const members = [...new Set(quorum.counts.flatMap(({ have }) => have))];
    const answerOf = (member: NodeId): MessageArrival | undefined => {
      const own = received.filter(
        ({ message: { from, message } }) => from === member && types.includes(message.type),
      );
      return (
        own.findLast((each) => each.index === event.index || addsSender(protocol, quorum, each)) ??
        own.findLast(({ operation }) => operation === event.operation) ??
        own.at(-1)
      );
    };
    return {
      node: quorum.node,
      atMicros: event.atMicros,
      members: inNodeOrder(members),
      counts: quorum.counts.map(({ have, total }) => ({ have: have.length, total })),
      event: event.index,
      types,
      answers: members.flatMap((member) => answerOf(member) ?? []),
    };
  });
};

/** If a client needs several matching replies, returns them as a quorum. */
const clientQuorums = (
  event: EventRecord,
  received: readonly MessageArrival[],
): readonly CriticalPathQuorum[] => {
  if (event.kind !== 'deliver' || event.before === null) return [];
  const { id, servers, settings } = event.before.context as ClientContext;
  if ((settings.answersNeeded ?? 1) <= 1) return [];
  const outcomeOf = ({ message }: MessageArrival) => (message.message as ReplyMessage).outcome;
  const matching = received.filter(
    (each) => each.operation === event.operation && isSameValue(outcomeOf(each), outcomeOf(event)),
  );
  const members = [...new Set(matching.map(({ message }) => message.from))];
  return [
    {
      node: id,
      atMicros: event.atMicros,
      members: inNodeOrder(members),
      counts: [{ have: members.length, total: servers.length }],
      event: event.index,
      types: ['reply'],
      answers: members.flatMap(
        (member) => matching.find(({ message }) => message.from === member) ?? [],
      ),
    },
  ];
};

/** Returns the quorums that the events of a critical path completed. */
export const findCriticalPathQuorums = (
  { protocol, records }: Run,
  { answeredBy, completedByEvent, invokedByEvent }: OperationRecord,
  path: readonly EventRecord[],
): readonly CriticalPathQuorum[] => {
  if (completedByEvent === null || answeredBy === null) return [];
  const onPath = new Set(path.map(({ index }) => index));
  const inboxes = new Map(path.map(({ node }): [NodeId | null, MessageArrival[]] => [node, []]));
  const quorums: CriticalPathQuorum[] = [];
  for (const event of records.between(invokedByEvent + 1, completedByEvent + 1)) {
    const received = inboxes.get(event.node) ?? [];
    if (event.kind === 'deliver') received.push(event);
    if (event.index === completedByEvent) quorums.push(...clientQuorums(event, received));
    else if (onPath.has(event.index)) quorums.push(...serverQuorums(protocol, event, received));
  }
  return quorums;
};
