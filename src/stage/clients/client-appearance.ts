import { copiesInMessage } from '../../narration/cluster.ts';
import {
  type ClientCard,
  clientCardOf,
  formatClientCard,
  MAX_REQUESTS_PER_CLIENT_CARD,
} from '../../narration/results.ts';
import { requestLabel } from '../../narration/text.ts';
import { describeClient } from '../../sim/clients/client.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { operationsAfter } from '../../sim/clients/operations-log.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { ReplyMessage, RequestMessage } from '../../sim/machine/wire.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeView } from '../../sim/protocol/world-view.ts';
import type { Run } from '../../sim/run/run.ts';

/** A client's latest request, and how its card shows it. */
export interface ClientCardContent {
  readonly last: OperationRecord;
  readonly card: ClientCard;
  /** For each of the card's values, the write that gives it its colour, or null. */
  readonly copies: readonly (Copy | null)[];
}

/** The data drawn for a client, apart from its position. */
export interface ClientAppearance {
  readonly id: NodeId;
  readonly status: NodeView['status'];
  /** The server that the client is sending its request to, or would send the next one to. */
  readonly server: NodeId;
  /** The label of the pending request, or else of the last one. Empty before the first request. */
  readonly request: string;
  /** The requests that wait behind the pending one. */
  readonly queued: readonly string[];
  /** The world time at which the pending request began, or null. */
  readonly waitingSinceMicros: Micros | null;
  /** What the client's card shows. Null until its first request. */
  readonly screen: ClientCardContent | null;
}

const copiesOf = (
  protocol: Protocol,
  { client, operation, result }: OperationRecord,
  { values }: ClientCard,
): ClientCardContent['copies'] =>
  values.map((value) => {
    const isReturned = result?.kind === 'value' || result?.kind === 'values';
    if (isReturned && (result.kind === 'values' || result.collection || !result.value)) return null;
    const request = { client, sequence: 0 };
    const message: RequestMessage | ReplyMessage = isReturned
      ? { type: 'reply', request, outcome: { kind: 'ok', result: { kind: 'value', value } } }
      : { type: 'request', request, operation };
    const [copy = null, ...others] = copiesInMessage(protocol, message, operation);
    return others.every(({ colour }) => isSameValue(colour, copy?.colour)) ? copy : null;
  });

/** Returns what each client's card shows at the current moment. The client with the latest request comes first. */
export const clientCardContentsOf = ({
  eventCount,
  operations,
  protocol,
  scenario,
}: Pick<Run, 'eventCount' | 'operations' | 'protocol' | 'scenario'>): ReadonlyMap<
  NodeId,
  ClientCardContent
> => {
  const histories = new Map<NodeId, OperationRecord[]>();
  let room = MAX_REQUESTS_PER_CLIENT_CARD * scenario.clients.length;
  for (let index = operations.length - 1; index >= 0 && room > 0; index--) {
    const record = operations[index];
    if (record === undefined || record.invokedByEvent >= eventCount) continue;
    const history = histories.get(record.client) ?? [];
    if (history.length === MAX_REQUESTS_PER_CLIENT_CARD) continue;
    history.unshift(record);
    histories.set(record.client, history);
    room--;
  }
  return new Map(
    [...histories].flatMap(([id, records]) => {
      const history = operationsAfter(records, eventCount);
      const [last, card] = [history.at(-1), clientCardOf(history, protocol)];
      return last && card
        ? [[id, { last, card, copies: copiesOf(protocol, last, card) }] as const]
        : [];
    }),
  );
};

/** Returns a client's appearance. */
export const clientAppearance = (
  { id, state, status }: NodeView,
  screen: ClientCardContent | null,
): ClientAppearance => {
  const { believes, open, queue } = describeClient(state);
  return {
    id,
    status,
    server: open?.target ?? believes,
    request: screen ? requestLabel(screen.last.operation) : '',
    queued: queue.map((each) => requestLabel(each.operation)),
    waitingSinceMicros: open && (screen?.last ?? open).invokedAtMicros,
    screen,
  };
};

/** Describes a client for screen readers. */
export const clientAccessibleName = ({
  id,
  queued,
  request,
  screen,
  server,
  waitingSinceMicros,
}: ClientAppearance): string => {
  const shown = screen ? `shows ${formatClientCard(screen.card)}` : 'idle';
  return [
    `client ${id}`,
    request,
    waitingSinceMicros === null ? shown : `waiting for ${server}`,
    queued.length > 0 && `${queued.length} more queued`,
  ]
    .filter(Boolean)
    .join(', ');
};
