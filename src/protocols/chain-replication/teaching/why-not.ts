import {
  commandText,
  describeMissing,
  describeObstacles,
  explainClientWait,
  explainWait,
  formatTimeout,
  type NodeId,
  type NodeState,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { chainNode } from '../algorithm/chain-replication.ts';
import { initialChain, type Server } from '../algorithm/state.ts';
import { sentList } from './explain.ts';

/** Explains whether the master can end the wait by removing unreachable servers. */
const describeRecovery = (
  { self }: Server,
  missing: readonly NodeId[],
  { id, others, reach }: Surroundings,
): string => {
  if (missing.every((each) => reach(each) === 'open')) return '';
  const { master } = initialChain(id, others);
  const state = reach(master);
  return state === 'down' || state === 'paused'
    ? `the chain cannot be reconfigured while its master ${master} is ${state}`
    : `the master ${master} removes a server after ${formatTimeout(self.parameters.suspectAfter)} without a heartbeat`;
};

/** Explains a server's pending join, uncommitted update or unanswered reads. */
export const whyNot = (state: NodeState, around: Surroundings): readonly Wait[] => {
  const server = chainNode.read(state);
  if (server === null || server.role === 'master') return [];
  const { id, others } = around;
  const { openReads, predecessor, role, word } = server;
  if (role === 'joining') {
    const whom = predecessor.node ?? initialChain(id, others).master;
    return [
      {
        ...explainWait(
          `Why is ${id} not in the chain?`,
          `it needs ${whom}, and ${describeObstacles([whom], around)}`,
        ),
        statement: 'to join the chain',
        peers: [whom],
      },
    ];
  }
  const behind = word.chain.slice(word.chain.indexOf(id) + 1);
  const [oldest] = sentList(server);
  const tail = word.chain.at(-1) ?? id;
  return [
    ...(oldest === undefined || behind.length === 0
      ? []
      : [
          {
            ...explainWait(
              `Why is ${commandText(oldest.operation)} not committed?`,
              describeMissing('it', { have: [], needed: behind.length, of: behind }, around),
              describeRecovery(server, behind, around),
            ),
            statement: `for the ACK of ${commandText(oldest.operation)}`,
            peers: behind.slice(0, 1),
            index: oldest.sn,
          },
        ]),
    ...openReads.map(({ key, request }) => ({
      ...explainClientWait(
        request.client,
        `Why has ${id} not replied to ${request.client}?`,
        `it has asked ${tail} which version of ${key} is committed, and ${describeObstacles([tail], around)}`,
        describeRecovery(server, [tail], around),
      ),
      statement: `for the tail’s version of ${key}`,
      peers: [tail],
    })),
  ];
};
