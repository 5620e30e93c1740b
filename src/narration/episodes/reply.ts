import { formatServers } from '../../kit/presentation/words.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { type NodeId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { updatesOneKey } from '../cluster/updates.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { harmOfClaim } from '../model/harm.ts';

/**
 * Returns the nodes that a request's client has heard from by the last event, directly or indirectly, after those nodes
 * could have learned of the request. It follows causality along all messages.
 */
const listHeardFrom = ({ client }: OperationRecord, records: readonly EventRecord[]) => {
  const heardBy = new Map<NodeId | null, readonly NodeId[]>([[client, [client]]]);
  const heardAt = new Map<number, readonly NodeId[]>();
  for (const record of records) {
    const carried = record.kind === 'deliver' ? heardAt.get(record.message.cause) : undefined;
    if (carried && record.node)
      heardBy.set(record.node, [
        ...new Set([record.node, ...carried, ...(heardBy.get(record.node) ?? [])]),
      ]);
    const heard = heardBy.get(record.node);
    if (heard) heardAt.set(record.index, heard);
  }
  return heardBy.get(client) ?? [];
};

/** Returns the servers whose answers the client has received. A Byzantine protocol needs several. */
const listAnswerers = ({ client, id }: OperationRecord, records: readonly EventRecord[]) => {
  const received = records.flatMap((each) =>
    each.kind === 'deliver' && each.node === client ? each.message.cause : [],
  );
  const isAnswer = (effect: EventRecord['effects'][number]): boolean =>
    effect.kind === 'reply' &&
    effect.outcome.kind !== 'redirect' &&
    operationIdOf(effect.request) === id;
  return records.flatMap(({ effects, index, node }) =>
    node && received.includes(index) && effects.some(isAnswer) ? node : [],
  );
};

/**
 * Says which servers acknowledged a write, and which of the servers that store it the client did not wait for. Returns
 * undefined unless the `claims` report just that write's success.
 */
export const describeWriteAcknowledgement = (
  claims: readonly CaptionClaim[],
  { fromEvent, log, records }: Lookahead,
): string | undefined => {
  const [fate, other] = claims.filter(({ request }) => request);
  if (other || fate?.source !== 'fate' || claims.some(harmOfClaim)) return undefined;
  const { request, result } = fate;
  // In the generals' problems an order is also sent as a write, but it is not stored data.
  if (request?.result?.kind !== 'done' || log.protocol.readsReturn === 'beliefs') return undefined;
  if (!updatesOneKey(request) && request.operation.kind !== 'transaction') return undefined;
  const { client, completedByEvent, invokedByEvent } = request;
  if (invokedByEvent < fromEvent || completedByEvent === null) return undefined;
  const during = records.slice(invokedByEvent - fromEvent, completedByEvent + 1 - fromEvent);
  const answerers = [...new Set(listAnswerers(request, during))].sort();
  if (answerers.length === 0) return undefined;
  const heard = listHeardFrom(request, during);
  const others = (result?.holders?.running ?? []).filter((id) => !heard.includes(id));
  const haste = others.length > 0 ? ` without waiting for ${formatServers(others)}` : '';
  return `${formatServers(answerers)} replied to ${client}${haste}.`;
};
