import type { Message, On, View } from './state.ts';

type InEpoch = On<Exclude<Message['type'], 'notification'>>;

/** Whether a message is from the leader that this server has elected or joined. */
export const isFromLeader = (node: View, { from }: InEpoch): boolean =>
  from === node.readonlyState.vote.leader;

/** Whether a message is of the promised epoch and, on a follower, from its leader. */
export const isCurrent = (node: View, event: InEpoch): boolean =>
  event.message.epoch === node.readonlyState.acceptedEpoch &&
  (node.role === 'leading' || isFromLeader(node, event));

/** Whether the server is in phase 1, and does not know the new epoch yet. */
export const isConnecting = (node: View): boolean => node.readonlyState.phase === 'connecting';

/** Whether the server is in phase 1, and has promised the new epoch. */
export const isDiscovering = (node: View): boolean => node.readonlyState.phase === 'discovery';

/** Whether the server is in phase 2. */
export const isSynchronising = (node: View): boolean =>
  node.readonlyState.phase === 'synchronisation';

/** Whether the server is in phase 3. */
export const isBroadcasting = (node: View): boolean => node.readonlyState.phase === 'broadcast';

/** Whether the server has the epoch's initial history, as it does from phase 2 on. */
export const hasLeaderHistory = (node: View): boolean =>
  isSynchronising(node) || isBroadcasting(node);
