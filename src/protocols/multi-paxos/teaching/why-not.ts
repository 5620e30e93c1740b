import {
  awaitQuorum,
  describeMissing,
  describeObstacles,
  explainWait,
  type NodeState,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { multiPaxosNode } from '../algorithm/multi-paxos.ts';
import { isPrepared, type Server, slotOutOf } from '../algorithm/server.ts';
import { quorumsOf } from './explain.ts';

const AFTER_TIMEOUT = 'it will start phase 1 when its leader timeout expires';

const quorumWait = (server: Server, around: Surroundings): readonly Wait[] => {
  const meter = quorumsOf(server).at(-1);
  if (meter === undefined) return [];
  const isPreparing = server.role === 'preparing';
  const question = isPreparing
    ? `Why has ${around.id} not won ballot ${server.ballot}?`
    : `Why is ${meter.label} not decided?`;
  const missing = describeMissing(isPreparing ? 'phase 1' : 'phase 2', meter, around);
  return [
    {
      ...explainWait(question, missing, meter.note ?? ''),
      ...awaitQuorum(isPreparing ? 'promises' : `acceptances of ${meter.label}`, meter, around),
      ...(isPreparing ? {} : { index: Math.min(...server.proposals.keys()) }),
      towards: 'multi-paxos/command-decided',
    },
  ];
};

/** Explains a wait for a quorum, an earlier slot or a leader. */
export const whyNot = (state: NodeState, around: Surroundings): readonly Wait[] => {
  const server = multiPaxosNode.read(state);
  if (server === null) return [];
  const { decisions, leader, role, waiting } = server;
  const { id } = around;
  const slotOut = slotOutOf(server);
  const behind = Math.min(...decisions.keys());
  const hole =
    decisions.size === 0
      ? []
      : [
          {
            ...explainWait(
              `Why does ${id} not execute slot ${behind}?`,
              `slots execute in order, and ${id} has not learned the decision for slot ${slotOut}`,
            ),
            statement: `for the decision of slot ${slotOut}`,
          },
        ];
  const queue =
    waiting.length === 0 || role !== 'leading'
      ? []
      : [
          {
            ...explainWait(
              `Why has ${id} not proposed a command for slot ${server.nextSlot}?`,
              isPrepared(server, server.nextSlot)
                ? `its window of α = ${server.self.parameters.alpha} is full until slot ${slotOut} is decided`
                : 'it needs promises from a quorum of the new configuration',
            ),
            statement: `to propose a command for slot ${server.nextSlot}`,
          },
        ];
  if (role !== 'following') return [...quorumWait(server, around), ...hole, ...queue];
  if (leader === null) {
    return [
      ...hole,
      {
        ...explainWait(
          `Why does ${id} have no leader?`,
          'no leader has contacted it in the current ballot',
          AFTER_TIMEOUT,
        ),
        statement: 'for a leader',
      },
    ];
  }
  return around.reach(leader) === 'open'
    ? hole
    : [
        ...hole,
        explainWait(
          `Why does ${id} receive no heartbeats?`,
          `it follows ${leader}, and ${describeObstacles([leader], around)}`,
          AFTER_TIMEOUT,
        ),
      ];
};
