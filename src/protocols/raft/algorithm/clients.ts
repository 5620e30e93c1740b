import {
  answerFromSession,
  isRead,
  isSameRequest,
  isStaleRequest,
  type KeyValueOperation,
  type RequestId,
} from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { replicate } from './replication.ts';
import type { Node, On } from './state.ts';

/** Redirects a client to the last known leader (§8). */
export const redirectToLeader = (node: Node, { message }: On<'request'>): void => {
  const { leaderId } = node.state;
  node.redirect(message.request, leaderId === null || leaderId === node.id ? [] : [leaderId]);
  note(node, 'redirect', { leaderId });
};

/** Returns whether a request is applied or outdated, and repeats the reply if its session has it (§8). */
const answerRetry = (node: Node, request: RequestId): boolean => {
  if (!node.ruleEnabled('raft/duplicate-detection')) return false;
  const { store } = node.state;
  const answer = answerFromSession(store, request);
  if (answer === null) return isStaleRequest(store, request);
  node.reply(request, { kind: 'ok', result: answer.result });
  note(node, 'recognise-retry', request);
  return true;
};

const isTransferring = (node: Node): boolean =>
  node.state.transfer !== null && node.ruleEnabled('raft/transfer-stops-writes');

/** Appends and replicates a command, unless an earlier leader or attempt has left it in the log. */
const appendOnce = (node: Node, request: RequestId, operation: KeyValueOperation): void => {
  const { state } = node;
  const isInLog = state.log
    .slice(state.commitIndex)
    .some(({ command }) => command?.request != null && isSameRequest(command.request, request));
  if (isInLog && node.ruleEnabled('raft/duplicate-detection')) return;
  const entry = { term: state.currentTerm, command: { operation, request } };
  state.log = state.log.append(entry);
  note(node, 'append', { entry, index: state.log.length, to: state.configuration.others });
  node.setTimer('heartbeatDue', node.parameters.heartbeatInterval);
  replicate(node, state.log.length);
};

/** Appends a client's command unless it is a duplicate (§8). The reply follows once it is applied (§5.3). */
export const appendCommand = (
  node: Node,
  { message: { operation, request } }: On<'request'>,
): void => {
  const { state } = node;
  if (isTransferring(node)) return node.redirect(request, []);
  if (answerRetry(node, request)) return;
  const isPending = state.pendingRequests.some((each) => isSameRequest(each, request));
  if (isPending && node.ruleEnabled('raft/duplicate-detection')) return;
  state.pendingRequests = [...state.pendingRequests, request];
  appendOnce(node, request, operation as KeyValueOperation); // the only operations that it accepts
};

/** Forwards a write to the leader if that is enabled (D §6.2), and otherwise redirects the client. */
export const forwardOrRedirect = (node: Node, event: On<'request'>): void => {
  const { state } = node;
  const { currentTerm: term, leaderId } = state;
  const {
    operation: { kind },
    request,
  } = event.message;
  const isWrite = kind !== 'administer' && !isRead(kind);
  if (!node.parameters.forwardWrites || !isWrite || leaderId === null || leaderId === node.id)
    return redirectToLeader(node, event);
  if (answerRetry(node, request)) return;
  const operation = event.message.operation as KeyValueOperation; // checked by its kind
  state.forwarded = [...state.forwarded.filter(({ client }) => client !== request.client), request];
  node.send(leaderId, { type: 'forward', term, request, operation });
  note(node, 'forward', { client: request.client, leaderId });
};

/** Appends a forwarded write. The follower replies to the client, which retries if the write is dropped. */
export const appendForwarded = (
  node: Node,
  { message: { operation, request, term } }: On<'forward'>,
): void => {
  const { currentTerm, store } = node.state;
  if (term !== currentTerm || isTransferring(node)) return;
  const isApplied = answerFromSession(store, request) !== null || isStaleRequest(store, request);
  if (!isApplied || !node.ruleEnabled('raft/duplicate-detection'))
    appendOnce(node, request, operation);
};
