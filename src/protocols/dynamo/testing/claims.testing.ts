import {
  formatList,
  formatTruncatedList,
  keysOf,
  type NodeId,
  type OperationRecord,
  operationIdOf,
} from '../../../kit/internal.ts';
import {
  claimedRequest,
  discardedCheck,
  readFacts,
  spreadChecks,
  spreadFacts,
} from '../../families/stores/claims.testing.ts';
import { eventsOf } from '../../testing/answer-facts.ts';
import {
  connectedTo,
  runningWhere,
  type SentenceChecks,
  type ShownClaim,
} from '../../testing/claim-checks.ts';
import { recipientsOf, type StepEvent, sendersOf } from '../../testing/step-event.ts';
import { dynamoNode } from '../algorithm/dynamo.ts';
import {
  localCopy,
  type Message,
  type Request,
  replicasOf,
  type Server,
} from '../algorithm/replica.ts';
import {
  clientValue,
  type Dot,
  digestOf,
  emptyItem,
  formatDot,
  formatItem,
  includes,
  isSameDot,
} from '../algorithm/versions.ts';

/** Two writes can have the same value, so only the coordinators' dots identify one. */
const dotsOf = (request: OperationRecord, { run, servers }: ShownClaim<Server>): readonly Dot[] =>
  [...run.records.between(request.invokedByEvent, run.eventCount)].flatMap(({ after, node }) => {
    if (after === null || !servers.includes(node ?? '')) return [];
    const { ended, requests } = dynamoNode.of(after);
    return [requests.get(request.id), ended].flatMap((each) =>
      each?.dot && operationIdOf(each.request) === request.id ? [each.dot] : [],
    );
  });

const itemOf = ({ items }: Server, { operation }: OperationRecord) =>
  (operation.kind === 'put' && items.get(operation.key)) || emptyItem;

const hasSeen = (server: Server, request: OperationRecord, claim: ShownClaim<Server>): boolean =>
  dotsOf(request, claim).some((dot) => includes(itemOf(server, request).known, dot));

const stores = (server: Server, request: OperationRecord, claim: ShownClaim<Server>): boolean =>
  dotsOf(request, claim).some((dot) =>
    itemOf(server, request).versions.some((each) => isSameDot(each.dot, dot)),
  );

/** Whether a server stores a value from before the claim's delete was sent. */
const holdsDeleted = (server: Server, claim: ShownClaim<Server>): boolean => {
  const request = claimedRequest(claim);
  return itemOf(server, request).versions.some(({ dot, value }) =>
    claim.run.operations.some(
      (write) =>
        value !== null &&
        Number(write.completedByEvent) < request.invokedByEvent &&
        dotsOf(write, claim).some((each) => isSameDot(each, dot)),
    ),
  );
};

const holdHints = ({ each }: ShownClaim<Server>): boolean => each(({ hints }) => hints.size > 0);

const holdsHintOf = (
  server: Server,
  request: OperationRecord,
  claim: ShownClaim<Server>,
): boolean =>
  [...server.hints.values()].some(
    ({ item, key }) =>
      keysOf(request.operation).includes(key) &&
      dotsOf(request, claim).some((dot) => includes(item.known, dot)),
  );

const spread = spreadFacts<Server>(
  (server, key) =>
    replicasOf(server, server.self.parameters, key).includes(server.self.id)
      ? (clientValue(server.items.get(key) ?? emptyItem) ?? 'unset')
      : null,
  hasSeen,
);

type Event = StepEvent<Server, Message>;

const quorumOf = ({ self: { parameters, peers } }: Server, name: 'R' | 'W'): number =>
  Math.min(parameters[name], parameters.N, peers.length + 1);
const storedAt = ({ items }: Server, key: string): string =>
  formatItem(key, items.get(key) ?? emptyItem);
const merged = ({ after, before }: Event, key: string) => ({
  old: storedAt(before, key),
  kept: storedAt(after, key),
});
const finished = ({ after, before }: Event): readonly Request[] =>
  [...before.requests].flatMap(([id, request]) => (after.requests.has(id) ? [] : request));

/** Returns the copies that a step has received or kept for other nodes. */
const hintsOf = (event: Event): readonly { readonly copy: string; readonly home: NodeId }[] => {
  const { after, message } = event;
  if (message?.type === 'write')
    return [{ copy: formatItem(message.key, message.item), home: message.hintFor ?? '' }];
  return finished(event).flatMap(({ answered, asked, item, operation: { key } }) =>
    [...after.hints.values()]
      .filter(
        (hint) =>
          hint.key === key &&
          !asked.some(
            ({ hintFor, server }) => answered.has(server) && (hintFor ?? server) === hint.home,
          ),
      )
      .map(({ home }) => ({ copy: formatItem(key, item), home })),
  );
};

const mostReached = (claim: ShownClaim<Server>): number =>
  Math.max(
    ...claim.running.map((id) => {
      const server = claim.state(id);
      const eligible =
        claim.value === null
          ? claim.servers
          : replicasOf(server, server.self.parameters, String(claim.value));
      return connectedTo(claim, id).filter((each) => eligible.includes(each)).length;
    }),
  );

const findMissingKey = ({ running, servers, state }: ShownClaim<Server>): string | undefined => {
  const held = running
    .map(state)
    .flatMap(({ hints, items }) => [...items.keys(), ...[...hints.values()].map(({ key }) => key)]);
  return servers.flatMap((id) => [...state(id).items.keys()]).find((key) => !held.includes(key));
};

export const checks: SentenceChecks<Server, Message> = {
  steps: {
    forward: ({ outbox }) =>
      outbox('forward').map(({ operation, to }) => ({ states: { key: keysOf(operation), to } })),
    put(event, { run, servers, value }) {
      const { after, outbox } = event;
      const request = after.requests.get(String(value)) ?? after.ended;
      const dot = request?.dot && formatDot(request.dot);
      const [first] = [...run.records.between(0, run.eventCount)].flatMap((record) => {
        const server = servers.includes(record.node ?? '') ? dynamoNode.read(record.after) : null;
        return server?.requests.get(String(value))?.dot ?? [];
      });
      return {
        states: {
          dot,
          key: request?.operation.key,
          to: recipientsOf(outbox('write').filter(({ operation }) => operation === value)),
        },
        mayState: { needed: quorumOf(after, 'W'), client: request?.request.client },
        saysIf: first ? { retry: formatDot(first) !== dot } : {},
      };
    },
    store({ after, received, sent }) {
      const { item, key, operation } = received('write');
      const own = after.items.get(key)?.versions.map(({ value }) => value);
      const isStored = own === undefined || item.versions.some(({ value }) => own.includes(value));
      return (
        sent('writeAck').operation === operation && {
          states: { copy: formatItem(key, item), kept: isStored ? null : storedAt(after, key) },
          says: isStored ? /store/ : /keep/,
        }
      );
    },
    acknowledge: ({ after, hasReplied, outbox }) =>
      (hasReplied || outbox('forwardReply').length > 0) && {
        states: {
          replied: [...(after.ended?.answered.keys() ?? [])],
          needed: quorumOf(after, 'W'),
        },
      },
    get: ({ after, outbox, sent }) => ({
      states: {
        key: sent('read').key,
        to: recipientsOf(outbox('read')),
        needed: quorumOf(after, 'R'),
      },
      saysIf: { because: quorumOf(after, 'R') > 1 },
    }),
    return: ({ after: { ended }, hasReplied }) =>
      hasReplied &&
      ended !== null && {
        states: {
          replied: [...ended.answered.keys()],
          copy: formatItem(ended.operation.key, ended.item),
        },
      },
    fallback: ({ after, before, isTimeout, node }) =>
      isTimeout &&
      [...before.requests].flatMap(([id, { asked }]) => {
        const added = (after.requests.get(id)?.asked ?? [])
          .slice(asked.length)
          .map(
            ({ hintFor, server }) =>
              `${server === node ? 'itself' : server} ${hintFor ? `in place of ${hintFor}` : 'again'}`,
          );
        // Replicas that a read had not yet tried come after the fallback nodes.
        return added.map((_, index) => ({
          states: { fallbacks: formatList(added.slice(0, index + 1)) },
        }));
      }),
    hint: (event, { events }) =>
      hintsOf(event).map(({ copy }) => ({
        states: {
          copy,
          homes: events.flatMap(hintsOf).flatMap((each) => (each.copy === copy ? each.home : [])),
        },
        says: /store/,
      })),
    handoff(event, { events }) {
      const { item, key } = event.received('handoff');
      return {
        states: { copy: formatItem(key, item), from: sendersOf(events) },
        mayState: merged(event, key),
      };
    },
    'read-repair'({ after, before, node, outbox }) {
      const sent = outbox('repair', 'write');
      return [...before.requests.values()].flatMap(({ answered, operation: { key } }) => {
        const own = answered.get(node);
        const repaired = sent.filter((each) => each.key === key);
        const isOwnStale =
          own !== undefined &&
          own !== digestOf(repaired[0]?.item ?? localCopy(after, key, 'dotted')) &&
          (after.items.has(key) || after.self.parameters.readRepair === 'before');
        const stale = [...recipientsOf(repaired), ...(isOwnStale ? [node] : [])];
        // A concurrent read that found no stale copy cannot be the one that repairs.
        return stale.length > 0 ? { states: { key, stale } } : [];
      });
    },
    'anti-entropy'(event) {
      const { after, before, from, received } = event;
      const keys = received('treeEntries').entries.flatMap(([key]) =>
        after.items.get(key) === before.items.get(key) ? [] : key,
      );
      return {
        states: {
          from,
          values: formatTruncatedList(
            keys.map((key) => storedAt(after, key)),
            2,
          ),
        },
        mayState: merged(event, keys[0] ?? ''),
      };
    },
    abandon: (event) =>
      finished(event).map(({ answered, operation: { kind } }) => ({
        states: { count: answered.size, needed: quorumOf(event.after, kind === 'get' ? 'R' : 'W') },
        saysIf: { 'read fails': kind === 'get' },
      })),
  },
  endingFacts: {
    ...spread,
    unacknowledged(claim) {
      const request = claimedRequest(claim);
      if (claim.servers.some((id) => hasSeen(claim.state(id), request, claim)))
        return spread['unacknowledged']?.(claim) ?? {};
      const nodes = runningWhere(claim, (server) => holdsHintOf(server, request, claim));
      return { states: { nodes }, saysIf: { 'not acknowledged': request.outcome !== 'ok' } };
    },
    ...readFacts<Server>(({ answeredBy, id }, { run }) => {
      const ended = [...run.records.between(0, run.eventCount)]
        .flatMap(({ after, node }) => (node === answeredBy && dynamoNode.read(after)?.ended) || [])
        .findLast(({ request }) => operationIdOf(request) === id);
      return { quorum: [...(ended?.answered.keys() ?? [])] };
    }),
    hinted: (claim) => ({
      states: {
        nodes: runningWhere(claim, ({ hints }) => hints.size > 0),
        homes: claim.running.flatMap((id) =>
          [...claim.state(id).hints.values()].map(({ home }) => home),
        ),
      },
    }),
    'no-quorum'(claim) {
      const [server, count] = [claim.state('n1'), mostReached(claim)];
      const [W, R] = (['W', 'R'] as const).map((name) =>
        count < quorumOf(server, name) ? server.self.parameters[name] : null,
      );
      return { states: { count, key: claim.value, missing: findMissingKey(claim), W, R } };
    },
    'no-copy': (claim) => ({ states: { missing: findMissingKey(claim) } }),
  },
  answerFacts: {
    'partly-replicated'(claim) {
      const events = eventsOf<Server, Message>(claim);
      const holders = events.filter(({ after }) => after.hints.size > 0).map(({ node }) => node);
      return events.flatMap(({ after, from, message, node }) =>
        message?.type === 'handoff'
          ? {
              states: {
                holders,
                from,
                home: node,
                lacking: replicasOf(after, after.self.parameters, message.key).filter(
                  (id) => !claim.state(id).items.has(message.key),
                ),
              },
            }
          : [],
      );
    },
    read(claim) {
      const { result } = claimedRequest(claim);
      return (
        result?.kind === 'value' && {
          states: {
            result: result.value === null ? 'nothing' : formatList(result.value.split(',')),
          },
          saysIf: { siblings: result.value?.includes(',') ?? false },
        }
      );
    },
  },
  endings: {
    ...spreadChecks<Server>(
      (server, key) =>
        replicasOf(server, server.self.parameters, key).includes(server.self.id)
          ? [...new Set(server.items.get(key)?.versions.map(({ value }) => value))]
          : null,
      hasSeen,
    ),
    // Either the named replicas have the write, or no replica has it and the named nodes hold hints.
    unacknowledged: (claim) => {
      const request = claimedRequest(claim);
      const isSeen = (server: Server): boolean => hasSeen(server, request, claim);
      const isOnlyHinted =
        claim.each((server) => holdsHintOf(server, request, claim)) &&
        !claim.running.map(claim.state).some(isSeen);
      return request.outcome !== 'ok' && (claim.each(isSeen) || isOnlyHinted);
    },
    discarded: discardedCheck(stores),
    deleted: (claim) => !claim.running.some((id) => holdsDeleted(claim.state(id), claim)),
    'partly-deleted': (claim) => claim.each((server) => holdsDeleted(server, claim)),
    resurrected: (claim) => claim.each((server) => holdsDeleted(server, claim)),
    hinted: holdHints,
    'no-quorum': (claim) =>
      (['W', 'R'] as const).some((name) => mostReached(claim) < quorumOf(claim.state('n1'), name)),
    'no-copy': (claim) => findMissingKey(claim) !== undefined,
    siblings: ({ running, state, value }) =>
      running.some((id) => (state(id).items.get(String(value))?.versions.length ?? 0) > 1),
  },
};
