import {
  commandText,
  defineQuorums,
  formatWithVerb,
  operationIdOf,
  type QuorumProgress,
} from '../../../kit/internal.ts';
import { dynamoNode } from '../algorithm/dynamo.ts';
import { isRead, quorumSize } from '../algorithm/quorum.ts';
import type { Server } from '../algorithm/replica.ts';
import { clientValue, clientValues, formatItem } from '../algorithm/versions.ts';
import type { note, PendingRequest } from './notes.ts';

/** Returns a request's phase, and its titles while it gathers and once it is complete. */
const stepOf = (request: PendingRequest): readonly [string, string, string] => {
  const { item, operation, phase } = request;
  const { key } = operation;
  if (!isRead(request)) {
    const text = commandText(operation);
    return [
      'write',
      `ACKs for ${text}`,
      operation.kind === 'put' ? `Wrote ${text}` : `Deleted ${key}`,
    ];
  }
  const found = clientValue(item) === null ? 'nothing' : formatItem(key, item);
  return phase === 'read'
    ? ['read', `Reading ${key}`, `Read ${found}`]
    : ['repair', `Repairing ${key}`, `Repaired ${key}`];
};

const tallyOf = (
  request: PendingRequest,
  { self: { parameters, peers } }: Server,
  isComplete: boolean,
): QuorumProgress => {
  const [phase, gathering, complete] = stepOf(request);
  const asked = request.asked.map(({ server }) => server);
  const have = asked.filter((id) => request.answered.has(id));
  const fallbacks = request.asked.filter(({ hintFor, server }) => hintFor && have.includes(server));
  const remark =
    fallbacks.length > 0 &&
    formatWithVerb(
      fallbacks.map(({ server }) => server),
      'is a fallback',
      'are fallbacks',
    );
  return {
    phase,
    title: isComplete ? complete : gathering,
    // A fallback holds a copy, but is not one of the key's replicas.
    noun: remark ? 'copies' : 'replicas',
    counts: [
      {
        have,
        of: asked,
        needed: quorumSize(request, parameters, peers.length + 1),
        total: Math.min(parameters.N, peers.length + 1),
        ...(remark && { note: remark }),
      },
    ],
    scope: request.operation.key,
    request: operationIdOf(request.request),
    copy: phase === 'write' ? commandText(request.operation) : undefined,
    found: isComplete && phase === 'read' ? clientValues(request.item) : undefined,
    isBookkeeping: isComplete && phase === 'repair',
  };
};

const completed = (
  { pending }: { readonly pending: PendingRequest },
  server: Server,
): QuorumProgress => tallyOf(pending, server, true);

/** A read meets a completed write if R + W > N (section 4.5), unless either uses fallback nodes (section 4.6). */
export const quorumPairing = defineQuorums<Server, typeof note>(dynamoNode.read, {
  pairs: [{ later: 'read', earlier: 'write', order: 'request' }],
  pending: (server) =>
    [...server.requests.values()]
      .filter(({ isAnswered, phase }) => !isAnswered && phase !== 'forward')
      .map((request) => tallyOf(request, server, false)),
  completed: {
    acknowledge: completed,
    'return-value': completed,
    'siblings-read': completed,
    'repair-first': completed,
  },
});
