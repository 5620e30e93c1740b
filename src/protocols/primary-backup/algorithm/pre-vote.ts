import type { EventOf } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { acceptsLog, enterEpoch, logEndsOf } from './failover.ts';
import type { Node, PrimaryBackup, View } from './state.ts';

/* A trial election, like MongoDB's dry run and the Sentinels' agreement that a primary is down. */

/** Whether a server must win a pre-vote before it starts an election. */
export const usesPreVote = (node: View): boolean => node.parameters.preVote;

/** Asks whether the server could win an election. A pre-candidate is still a backup. */
export const requestPreVotes = (node: Node): void => {
  const { state } = node;
  const { epoch, log } = state;
  state.primaryHeardAtMicros = null;
  state.votes = [];
  state.preVotes = [node.id];
  const lastEpoch = log.epochAt(log.length);
  node.sendAll(node.peers, { type: 'preVote', epoch, lastIndex: log.length, lastEpoch });
  note(node, 'start-pre-vote', { epoch });
};

/** Says whether it has lost the primary too, and would vote for the sender. It changes no state. */
export const answerPreVote = (
  node: Node,
  { from, message }: EventOf<PrimaryBackup, 'preVote'>,
): void => {
  const { epoch, primaryHeardAtMicros: heard } = node.state;
  const hasPrimary =
    node.role === 'primary' ||
    (heard !== null && node.now - heard < node.parameters.failureTimeout);
  const granted = !hasPrimary && acceptsLog(node, message);
  node.send(from, { type: 'preVoteReply', epoch, granted });
  if (granted) note(node, 'grant-pre-vote');
  else note(node, 'refuse-pre-vote', { ...logEndsOf(node, from, message), hasPrimary });
};

/** Whether a reply grants a pre-vote that the server still awaits. */
export const isNewPreVote = (
  { readonlyState: { preVotes } }: View,
  { from, message }: EventOf<PrimaryBackup, 'preVoteReply'>,
): boolean => message.granted && preVotes.length > 0 && !preVotes.includes(from);

/** Counts a pre-vote. */
export const countPreVote = (
  { state }: Node,
  { from, message }: EventOf<PrimaryBackup, 'preVoteReply'>,
): void => {
  const { preVotes } = state;
  // The election needs an epoch above those of its voters.
  if (message.epoch > state.epoch) enterEpoch(state, message.epoch);
  state.preVotes = [...preVotes, from];
};

/** Whether the pre-votes so far allow an election. */
export const hasPreVoteMajority = ({ readonlyState: state }: View): boolean =>
  state.preVotes.length >= state.majority;
