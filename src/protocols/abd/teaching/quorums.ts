import {
  countAmong,
  defineQuorums,
  operationIdOf,
  type QuorumProgress,
} from '../../../kit/internal.ts';
import { abdNode } from '../algorithm/abd.ts';
import { quorumSize, type Server } from '../algorithm/state.ts';
import type { note, Phase } from './notes.ts';

type Operation = Phase['operation'];

/** Returns an operation's phase, and its titles while it gathers and once it is complete. */
const stepOf = ({ copy, key, phase, write }: Operation): readonly [string, string, string] => {
  const found = copy.value === null ? 'nothing' : `${key}=${copy.value}`;
  const written = `${key}=${write ?? 'none'}`;
  if (write === undefined)
    return phase === 'query'
      ? ['read', `Reading ${key}`, `Read found ${found}`]
      : ['write-back', `Writing back ${found}`, `Wrote back ${found}`];
  return phase === 'query'
    ? ['query', `Timestamps of ${key}`, `Timestamps of ${key}`]
    : ['write', `ACKs for ${written}`, `Wrote ${written}`];
};

const tallyOf = (operation: Operation, server: Server, isComplete: boolean): QuorumProgress => {
  const { answered, copy, key, request, write } = operation;
  const [phase, gathering, complete] = stepOf(operation);
  return {
    phase,
    title: isComplete ? complete : gathering,
    noun: 'replicas',
    counts: [countAmong([server.self.id, ...server.self.peers], quorumSize(server), answered)],
    scope: key,
    request: operationIdOf(request),
    copy: phase === 'write' ? `${key}=${write}` : undefined,
    found: isComplete && phase === 'read' ? [copy.value ?? []].flat() : undefined,
    isBookkeeping: isComplete && phase === 'write-back',
  };
};

const completed = ({ operation }: Pick<Phase, 'operation'>, server: Server): QuorumProgress =>
  tallyOf(operation, server, true);

/** The majority that a read queries meets the majority that stored each completed write. */
export const quorumPairing = defineQuorums<Server, typeof note>(abdNode.read, {
  pairs: [{ later: 'read', earlier: 'write', order: 'request' }],
  pending: (server) =>
    [...server.operations.values()].map((operation) => tallyOf(operation, server, false)),
  completed: {
    'write-recorded': completed,
    'read-recorded': completed,
    'skip-write-back': completed,
    'return-without-write-back': completed,
    completed,
  },
});
