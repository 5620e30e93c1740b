import { describeClient, describeTarget, type OpenOperation } from '../../sim/clients/client.ts';
import { keysOf, type OperationRecord } from '../../sim/clients/operation.ts';
import { operationIdOf } from '../../sim/data/identifiers.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import {
  MESSAGE_PROGRESS_AT_STOP,
  type NarrationStop,
  UNMARKED_STOP_DEFAULTS,
} from '../model/stop.ts';
import { formatOperationAsTask } from '../text/operations.ts';

const describeRetry = (record: EventRecord, old: OpenOperation, open: OpenOperation): string => {
  const { client } = open.request;
  const [request, target] = [
    `request to ${formatOperationAsTask(open.operation)}`,
    describeTarget(open),
  ];
  if (record.kind === 'deliver')
    return old.attempts === 1
      ? `${record.message.from} cannot serve the ${request}, and redirects ${client} to ${target}.`
      : `${client} has retried its ${request} at ${record.message.from}, which redirects it to ${target}.`;
  const redirect = old.skips ? 'redirect it to a server within reach' : 'redirect it';
  const cause =
    record.before && describeClient(record.before).backingOff
      ? `${old.target} could neither serve ${client} nor ${redirect}, so ${client}`
      : `${client} times out waiting for ${old.asksAll ? 'replies' : old.target}, and`;
  return `${cause} retries its ${request} at ${target}.`;
};

/**
 * A retry: the event in which a client sends a request again, with the state of that request before (`old`) and after
 * (`open`).
 */
interface Retry {
  readonly record: EventRecord;
  readonly old: OpenOperation;
  readonly open: OpenOperation;
}

const retriesOf = ({ client, id }: OperationRecord, { records }: Lookahead): readonly Retry[] =>
  records.flatMap((record) => {
    const { after, before, node } = record;
    if (node !== client || before === null || after === null) return [];
    const [old, open] = [describeClient(before).open, describeClient(after).open];
    return old && open && operationIdOf(open.request) === id && open.attempts > old.attempts
      ? { record, old, open }
      : [];
  });

/** Describes a later retry, together with the number of failed attempts before it. */
const describeSearch = ({ old, open, record }: Retry): string => {
  const failed = `After ${old.attempts} unsuccessful attempts to ${formatOperationAsTask(open.operation)}, ${open.request.client}`;
  return record.kind === 'deliver'
    ? `${failed} is redirected by ${record.message.from} to ${describeTarget(open)}.`
    : `${failed} retries at ${describeTarget(open)}.`;
};

const toStop = (retry: Retry, isFirst: boolean): NarrationStop => {
  const { old, open, record } = retry;
  const { atMicros, index, node, sent } = record;
  const flights = sent.map((each) => (each.diesAtMicros ?? each.arrivesAtMicros) - atMicros);
  return {
    ...UNMARKED_STOP_DEFAULTS,
    type: 'retry',
    atMicros:
      atMicros +
      (sent.length === 0 ? 0 : Math.floor(Math.min(...flights) * MESSAGE_PROGRESS_AT_STOP)),
    event: index,
    node,
    text: isFirst ? describeRetry(record, old, open) : describeSearch(retry),
    subject: {
      nodes: [open.request.client, open.target],
      keys: keysOf(open.operation),
      messages: sent,
    },
    retry: { request: operationIdOf(open.request), target: open.target },
  };
};

const changesTarget = ({ old, open }: Retry): boolean =>
  open.asksAll ? !old.asksAll : open.target !== old.target;

/**
 * Returns at most one stop (a moment at which Next pauses) for each request's retries: the retry that reaches the
 * server which replies, or the first retry if no server replies.
 */
export const findRetryStops = (lookahead: Lookahead): readonly NarrationStop[] =>
  lookahead.requests
    .filter(
      ({ completedByEvent }) =>
        completedByEvent === null || completedByEvent >= lookahead.fromEvent,
    )
    .flatMap((request) => {
      const all = retriesOf(request, lookahead);
      const told =
        request.answeredBy === null ? all[0] : (all.findLast(changesTarget) ?? all.at(-1));
      return told === undefined ? [] : toStop(told, told === all[0]);
    });

/** Whether a stop says that a client is waiting for a request that later succeeds. */
export const isTemporaryWaitStop = ({ claim }: NarrationStop, { requests }: Lookahead): boolean => {
  const evidence = claim?.evidence;
  return (
    evidence?.kind === 'waiting' &&
    requests.some(({ id, outcome }) => id === evidence.operation && outcome === 'ok')
  );
};

/**
 * Removes the stop for a retry that leads to no further step, if a later stop explains why the client is still waiting.
 */
export const withoutFutileRetries = (stops: readonly NarrationStop[]): readonly NarrationStop[] =>
  stops.filter(({ node, retry }, index) => {
    const later = stops.slice(index + 1);
    const isWaiting = ({ claim }: NarrationStop): boolean => claim?.kind === 'waiting';
    return !(
      retry &&
      later.every((each) => each.retry || isWaiting(each)) &&
      later.some((each) => isWaiting(each) && each.node === node)
    );
  });
