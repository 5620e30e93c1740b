import { type NodeId, unlessChosen } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { higherPeers, type Node, outranks } from './state.ts';

/** Announces to all lower servers that this server is the leader. */
export const declareVictory = (node: Node): void => {
  note(node, 'won', { reason: higherPeers(node).length === 0 ? 'highest' : 'unanswered' });
  node.sendAll(
    node.peers.filter((peer) => outranks(node.id, peer)),
    { type: 'coordinator', id: node.id },
  );
};

/** Asks whether any higher server is running. */
export const askHigherServers = (node: Node): void => {
  const higher = higherPeers(node);
  note(node, 'send-election', { higher });
  node.state.leader = null;
  node.sendAll(higher, { type: 'election' });
  node.setTimer('suspicion', node.parameters.answerTimeout);
};

/** Answers a lower server. The leader also repeats its announcement. */
export const answer = (node: Node, from: NodeId): void => {
  if (!unlessChosen(node.state, 'answers', true)) return;
  note(node, 'answer', { from });
  node.send(from, { type: 'answer' });
  if (node.role === 'leader') node.send(from, { type: 'coordinator', id: node.id });
};

/** Withdraws and waits for the winner's announcement. */
export const withdraw = (node: Node, from: NodeId): void => {
  note(node, 'withdraw', { from });
  if (node.ruleEnabled('leader-election/retry-election'))
    node.setTimer('suspicion', node.parameters.leaderTimeout);
  else node.cancelTimer('suspicion');
};
