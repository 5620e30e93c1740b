import {
  colouredByValue,
  defineWhyNot,
  describeObstacles,
  explainWait,
  messageDescriber,
  narrator,
  nodeDescription,
  type Protocol,
  type Topology,
  type TopologyInput,
} from '../../../kit/internal.ts';
import { electionNode } from '../algorithm/node.ts';
import { successor } from '../algorithm/ring.ts';
import { higherPeers, type Message } from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';
import { leaderCopy } from './replicas.ts';

const ROLE_NAMES = {
  follower: 'Follower',
  candidate: 'Candidate',
  waiting: 'Waiting',
  participant: 'Participant',
  leader: 'Leader',
};

/** Describes a server for the stage and the inspector. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const { leader, role } = electionNode.of(state);
  return nodeDescription({
    role: ROLE_NAMES[role],
    leads: role === 'leader',
    leader,
    belief: leader === null ? 'takes part in an election' : `believes that ${leader} is the leader`,
    value: leaderCopy(leader).label,
    replica: undefined,
    fields: { leader: leader ?? 'none' },
  });
};

/** Labels a message. One that carries an ID is coloured by it. */
export const describeMessage = colouredByValue<Message>(
  messageDescriber<Message>({
    election: () => ['vote', 'ELECTION'],
    answer: () => ['acknowledgement', 'ANSWER'],
    coordinator: () => ['commit', 'COORDINATOR'],
    heartbeat: () => ['heartbeat', 'heartbeat'],
    candidate: ({ id }) => ['vote', `ELECTION ${id}`],
    elected: ({ id }) => ['commit', `ELECTED ${id}`],
    hopAck: () => ['heartbeat', 'ack'],
  }),
  (message) => ('id' in message ? message.id : undefined),
);

/** Neither algorithm needs a quorum, so every side of a partition can elect a leader. */
export const describePart: Protocol['describePart'] = (size) =>
  size > 0
    ? { able: true, text: 'can elect a leader', brief: 'can elect' }
    : { able: false, text: 'has no running server', brief: 'down' };

/** Returns the directed ring, or null for the bully algorithm's full mesh. */
export const topology = ({ servers }: TopologyInput): Topology | null => {
  const self = electionNode.read(servers[0]?.state ?? null)?.self;
  return self?.parameters.algorithm === 'ring'
    ? { kind: 'graph', isDirected: true, edges: servers.map(({ id }) => [id, successor(self, id)]) }
    : null;
};

export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({ text: 'restarts without knowing the leader' }),
});

/** Explains why a server has no leader, or still follows an unreachable one. */
export const whyNot = defineWhyNot(
  electionNode.read,
  ({ leader, role, self, unacknowledged: [hop] }, around) => {
    const question = `Why does ${self.id} have no leader?`;
    if (role === 'candidate')
      return [
        {
          ...explainWait(
            question,
            'it wins only if no higher server answers before the timeout',
            describeObstacles(higherPeers(self), around),
          ),
          statement: 'for an answer from a higher server',
          peers: higherPeers(self),
        },
      ];
    if (role === 'waiting')
      return [
        {
          ...explainWait(
            question,
            'a higher server has answered, but no COORDINATOR message has arrived',
          ),
          statement: 'for a COORDINATOR message',
          peers: higherPeers(self),
        },
      ];
    if (role === 'participant')
      return [
        {
          ...explainWait(
            question,
            'the highest ID must complete the ring before ELECTED is sent',
            describeObstacles(hop ? [hop.to] : [], around),
          ),
          statement: 'for the election to complete the ring',
          peers: hop ? [hop.to] : [],
        },
      ];
    return leader === null || leader === self.id || around.reach(leader) === 'open'
      ? []
      : [
          explainWait(
            `Why does ${self.id} still follow ${leader}?`,
            `${describeObstacles([leader], around)}, but the leader timeout has not expired`,
          ),
        ];
  },
);
