import {
  awaitQuorum,
  describeMissing,
  explainClientWait,
  explainWait,
  type NodeState,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { dynamoNode } from '../algorithm/dynamo.ts';
import { quorumSize } from '../algorithm/quorum.ts';
import { formatPhase } from './explain.ts';

/** Explains a node's pending requests and undelivered hints. */
export const whyNot = (state: NodeState, around: Surroundings): readonly Wait[] => {
  const server = dynamoNode.read(state);
  if (server === null) return [];
  const { hints, requests, self } = server;
  const open = [...requests.values()].filter(({ isAnswered }) => !isAnswered);
  const away = [...new Set([...hints.values()].map(({ home }) => home))];
  const progressOf = (request: (typeof open)[number]) => ({
    have: [...request.answered.keys()],
    needed:
      request.phase === 'forward' ? 1 : quorumSize(request, self.parameters, self.peers.length + 1),
    of: request.asked.map((place) => place.server),
  });
  return [
    ...open.map((request) => ({
      ...explainClientWait(
        request.request.client,
        `Why has ${around.id} not replied to ${request.request.client}?`,
        describeMissing(`the ${formatPhase(request)}`, progressOf(request), around),
      ),
      ...awaitQuorum(`replies to the ${formatPhase(request)}`, progressOf(request), around),
    })),
    ...away.map((home) => ({
      ...explainWait(
        `Why does ${around.id} still hold hints for ${home}?`,
        describeMissing(`the handoff to ${home}`, { have: [], needed: 1, of: [home] }, around),
      ),
      statement: `to hand its hints to ${home}`,
      peers: [home],
    })),
  ];
};
