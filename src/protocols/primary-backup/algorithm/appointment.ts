import { done, type EventOf, failed } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { enterEpoch, hasHigherEpoch, nextOwnEpoch, takeOffice } from './failover.ts';
import { advanceCommitIndex, noteCommit } from './primary.ts';
import type { Node, PrimaryBackup, View } from './state.ts';

/* Failover that is decided outside the replicas, by an operator or by the controller. */

type Request = EventOf<PrimaryBackup, 'request'>;
type Published = EventOf<PrimaryBackup, 'metadata'>;

/** Whether a request is an operator's command. */
export const isFromOperator = (_: View, { message }: Request): boolean =>
  message.operation.kind === 'administer';

/** Returns the server that a request promotes, or null if it is no valid promotion. */
const promotedBy = ({ parameters }: View, { message: { operation } }: Request) =>
  operation.kind === 'administer' &&
  operation.action.kind === 'transferLeadership' &&
  parameters.failover === 'manual'
    ? operation.action.to
    : null;

/** Whether an operator promotes this server. */
export const isOwnPromotion = (node: View, event: Request): boolean =>
  promotedBy(node, event) === node.id;

/** Takes office in this server's next epoch. */
export const acceptPromotion = (node: Node): void => {
  takeOffice(node, nextOwnEpoch(node));
  note(node, 'promoted', { self: node.id, epoch: node.state.epoch });
};

/** Confirms this server's promotion, redirects another's, and rejects any other command. */
export const answerOperator = (node: Node, event: Request): void => {
  const { request } = event.message;
  const promoted = promotedBy(node, event);
  if (promoted === null)
    node.reply(request, failed('promotion requires the failover setting “manual”'));
  else if (promoted === node.id) node.reply(request, done);
  else node.redirect(request, [promoted]);
};

/** Schedules a replica's first heartbeat to the controller, if there is one. */
export const startSession = (node: Node): void => {
  const { controller } = node.state;
  if (controller !== null && controller !== node.id)
    node.setTimer('sessionDue', node.parameters.heartbeatInterval);
};

/** Sends a replica's periodic heartbeat to the controller. */
export const renewSession = (node: Node): void => {
  const { controller, epoch, metadata } = node.state;
  if (controller === null || metadata === null) return;
  const leads = node.role === 'primary';
  node.send(controller, { type: 'session', epoch, version: metadata.version, leads });
  node.setTimer('sessionDue', node.parameters.heartbeatInterval);
};

/** Whether the controller's metadata is newer than the replica's. */
export const isNewMetadata = (
  { readonlyState: state }: View,
  { message: { epoch, version } }: Published,
): boolean => {
  const isKnown = state.metadata?.epoch === epoch && state.metadata.version >= version;
  return epoch >= state.epoch && !isKnown;
};

/** Whether the controller appoints this replica. It takes over only in an epoch that it has never been in. */
export const isOwnAppointment = (node: View, event: Published): boolean =>
  isNewMetadata(node, event) && hasHigherEpoch(node, event) && event.message.primary === node.id;

/** Adopts the metadata, which settles any proposal for the ISR. */
export const storeMetadata = ({ state }: Node, { message }: Published): void => {
  const { type: _, ...metadata } = message;
  state.metadata = metadata;
  state.proposedIsr = null;
};

/** Takes office in the controller's epoch. */
export const acceptAppointment = (node: Node, { message: { epoch } }: Published): void => {
  takeOffice(node, epoch);
  note(node, 'appointed', { epoch });
};

/** Follows the primary that the controller has appointed. */
export const followAppointed = ({ state }: Node, { message }: Published): void => {
  enterEpoch(state, message.epoch, message.primary);
  state.followed = 0;
  state.matched = 0;
};

/** Commits the entries that waited only for a replica that has left the ISR. */
export const commitWithNewIsr = (node: Node): void => noteCommit(node, advanceCommitIndex(node));
