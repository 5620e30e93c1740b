import { type EventOf, isSameRequest, type NodeId } from '../../kit/internal.ts';
import { acceptProposal, isBelowPromise, recordPromise } from './acceptor.ts';
import { acceptorsOf } from './learner.ts';
import { clearBallot, type Node, type Paxos, type Proposal, type State } from './state.ts';

/** Returns the proposer's first ballot above `number`. Each proposer has its own residue class (§2.5). */
export const nextBallot = (number: number, place: number, proposers: number): number =>
  Math.max(0, Math.floor((number - place - 1) / proposers) + 1) * proposers + place + 1;

/** Phase 1 (a): prepares a ballot higher than any that the node has seen. */
const startPhase1 = (node: Node): void => {
  const { state, id } = node;
  const isAcceptor = state.acceptors.includes(id);
  const known = Math.max(state.tried, state.rivalBallot, isAcceptor ? state.promised : 0);
  state.number = node.ruleEnabled('paxos/unique-numbers')
    ? nextBallot(known, state.proposers.indexOf(id), state.proposers.length)
    : known + 1;
  state.tried = state.number;
  state.promises = [];
  state.proposal = null;
  state.repeated = 0;
  node.sendAll(state.acceptors, { type: 'prepare', number: state.number });
  node.become('preparing');
  if (isAcceptor && !isBelowPromise(node, state.number)) {
    const { accepted } = state;
    recordPromise(node, state.number);
    countPromise(node, id, accepted);
  }
};

export const onPropose = (
  node: Node,
  { message: { operation, request } }: EventOf<Paxos, 'request'>,
): void => {
  const { state } = node;
  if (!state.proposers.includes(node.id)) return node.redirect(request, state.proposers);
  state.ownValue = operation.kind === 'propose' ? operation.value : null;
  state.pending = [request];
  state.failures = 0;
  startPhase1(node);
  node.note(`starts phase 1 with ballot ${state.number} for its client’s value ${state.ownValue}`, {
    section: '§2.2, phase 1',
    important: true,
  });
};

const countPromise = (node: Node, from: NodeId, accepted: Proposal | null): void => {
  const { state } = node;
  state.promises = [...state.promises, { from, accepted }];
  if (state.promises.length >= state.quorum) startPhase2(node);
};
export const onPromise = (node: Node, { from, message }: EventOf<Paxos, 'promise'>): void => {
  const { state } = node;
  if (message.number === state.number && !state.promises.some((each) => each.from === from))
    countPromise(node, from, message.accepted);
};

/** Returns the highest-numbered proposal among the promises, or null if any value is safe (P2c). */
const proposalToAdopt = (node: Node): Proposal | null => {
  if (!node.ruleEnabled('paxos/adopt-accepted')) return null;
  const told = node.state.promises.flatMap(({ accepted }) => accepted ?? []);
  if (node.ruleEnabled('paxos/highest-accepted')) told.sort((a, b) => b.number - a.number);
  return told[0] ?? null;
};

const explainProposal = (
  state: State,
  adopted: Proposal | null,
  { number, value }: Proposal,
): string => {
  const own = state.ownValue === value ? '' : ` instead of its own ${state.ownValue}`;
  if (adopted !== null)
    return `adopts ${value} from ballot ${adopted.number} and proposes it in ballot ${number}${own}`;
  return state.promises.some(({ accepted }) => accepted !== null)
    ? `ignores the reported proposals and proposes its own value ${value} in ballot ${number}`
    : `proposes its own value ${value} in ballot ${number}: no promise reported an accepted proposal`;
};

/** Phase 2 (a). Its own acceptor is asked like the others, and may be bound by a later promise. */
const startPhase2 = (node: Node): void => {
  const { state, id } = node;
  const adopted = proposalToAdopt(node);
  const { number } = state;
  const value = adopted?.value ?? state.ownValue ?? '';
  state.proposal = { number, value };
  state.repeated = 0;
  node.become('proposing');
  node.sendAll(state.acceptors, { type: 'accept', number, value });
  node.note(explainProposal(state, adopted, state.proposal), {
    rule: 'paxos/adopt-accepted',
    important: true,
  });
  if (state.acceptors.includes(id) && !isBelowPromise(node, number))
    acceptProposal(node, id, { number, value });
};

const abandonBallot = (node: Node, why: string): void => {
  const { state } = node;
  const { number } = state;
  clearBallot(state);
  state.failures += 1;
  if (!node.ruleEnabled('paxos/back-off')) return retry(node);
  node.become('holdingOff');
  node.note(`${why}, abandons ballot ${number} and backs off`, {
    rule: 'paxos/back-off',
  });
};
export const retry = (node: Node): void => {
  startPhase1(node);
  node.note(`retries with ballot ${node.state.number}`, { section: '§2.2, phase 1' });
};

/** Abandons the ballot if the NACK is for its current phase. */
export const onRefusal = (node: Node, { from, message }: EventOf<Paxos, 'refusal'>): void => {
  const { state } = node;
  if (
    message.number !== state.number ||
    (message.request === 'prepare') !== (state.proposal === null)
  )
    return;
  state.rivalBallot = Math.max(state.rivalBallot, message.promised);
  abandonBallot(node, `finds that ${from} has promised ballot ${message.promised}`);
};

/** Retransmits to acceptors that have not replied, and abandons the ballot after `repeats` tries. */
export const onTimeout = (node: Node): void => {
  const { state, parameters } = node;
  if (state.repeated >= parameters.repeats)
    return abandonBallot(node, 'times out without a majority');
  state.repeated += 1;
  const { number, proposal } = state;
  const heard = proposal
    ? acceptorsOf(state.tally, proposal)
    : state.promises.map(({ from }) => from);
  const silent = state.acceptors.filter((each) => !heard.includes(each));
  node.sendAll(silent, proposal ? { type: 'accept', ...proposal } : { type: 'prepare', number });
  node.setTimer('retryDue', parameters.answerTimeout);
  node.note(`times out without a majority and retransmits ballot ${state.number}`);
};

/** Starts a randomised exponential backoff, which makes livelock unlikely (§2.4). */
export const backOff = (node: Node): void => {
  const { backOffMinimum, backOffMaximum } = node.parameters;
  let limitMicros = backOffMinimum;
  for (let time = 0; time < node.state.failures && limitMicros < backOffMaximum; time++)
    limitMicros *= 2;
  node.setTimer('retryDue', [backOffMinimum, Math.min(limitMicros, backOffMaximum)]);
};

/** Queues a client for the result of the current ballot, without proposing its value. */
export const queueClient = (
  { state }: Node,
  { message: { request } }: EventOf<Paxos, 'request'>,
): void => {
  if (!state.pending.some((each) => isSameRequest(each, request)))
    state.pending = [...state.pending, request];
};
