import {
  awaitQuorum,
  describeMissing,
  explainClientWait,
  type NodeState,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { abdNode } from '../algorithm/abd.ts';
import { quorumSize } from '../algorithm/state.ts';

/** Explains which replicas each pending operation is waiting for. */
export const whyNot = (state: NodeState, around: Surroundings): readonly Wait[] => {
  const server = abdNode.read(state);
  if (server === null) return [];
  const of = [around.id, ...around.others];
  return [...server.operations.values()].map(({ answered, key, phase, request, write }) => ({
    ...explainClientWait(
      request.client,
      `Why has ${around.id} not replied to ${request.client}?`,
      describeMissing(
        phase === 'query'
          ? `the query for ${key}`
          : `${write === undefined ? 'writing back' : 'storing'} ${key}`,
        { have: answered, needed: quorumSize(server), of },
        around,
      ),
    ),
    ...awaitQuorum(
      `replies to the ${phase === 'query' ? 'query' : 'write'} of ${key}`,
      { have: answered, needed: quorumSize(server) },
      around,
    ),
  }));
};
