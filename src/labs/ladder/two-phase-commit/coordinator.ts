import {
  done,
  failed,
  type Micros,
  ms,
  type NodeContext,
  type NodeId,
  operationIdOf,
  type RequestDelivered,
  type RequestId,
  seconds,
  type WithDefaults,
} from '../../../kit/internal.ts';
import { CodeError } from '../../../sandbox/errors.ts';

/** The server that runs the trusted code. */
export const COORDINATOR = 'n1';

/** The outcome of a transaction. */
export type CommitOutcome = 'commit' | 'abort';

/** The messages that the task fixes. */
export type Message =
  | { readonly type: 'prepare'; readonly tx: string; readonly canCommit: boolean }
  | { readonly type: 'vote'; readonly tx: string; readonly yes: boolean }
  | { readonly type: 'decision'; readonly tx: string; readonly outcome: CommitOutcome }
  | { readonly type: 'query'; readonly tx: string };

interface Ballot {
  readonly request: RequestId;
  readonly yes: readonly NodeId[];
  readonly deadlineMicros: Micros;
}

interface State {
  decisions: Readonly<Record<string, CommitOutcome | 'voting'>>;
  ballots: Readonly<Record<string, Ballot>>;
}

type Node = NodeContext<WithDefaults<{ state: State; message: Message }>>;

/** A message from a student's code, whose fields are not yet checked. */
interface Received {
  readonly from: NodeId;
  readonly message: { readonly type: string; readonly tx?: unknown; readonly yes?: unknown };
}

const VOTE_TIMEOUT = seconds(1);
const TICK = ms(100);

const answer = (node: Node, request: RequestId, outcome: CommitOutcome): void =>
  node.reply(request, outcome === 'commit' ? done : failed('the transaction aborted'));

const decide = (node: Node, tx: string, outcome: CommitOutcome, reason: string): void => {
  const { [tx]: ballot, ...ballots } = node.state.ballots;
  node.state.ballots = ballots;
  node.state.decisions = { ...node.state.decisions, [tx]: outcome };
  node.broadcast({ type: 'decision', tx, outcome });
  if (ballot !== undefined) answer(node, ballot.request, outcome);
  node.note(`decides to ${outcome} ${tx}: ${reason}`, {
    outcome: outcome === 'commit' ? 'committed' : 'aborted',
  });
};

const transactionOf = (node: Node, { from, message: { tx, type } }: Received): string => {
  if (typeof tx === 'string' && Object.hasOwn(node.state.decisions, tx)) return tx;
  throw new CodeError(`${from} sent a ${type} whose tx is not that of a prepare message.`);
};

/** The coordinator's handlers, by message type or timer name. */
export const coordinatorHandlers = {
  request(node: Node, { message: { operation, request } }: RequestDelivered): void {
    const { peers, state } = node;
    const tx = operationIdOf(request);
    const known = state.decisions[tx];
    if (known === 'commit' || known === 'abort') answer(node, request, known);
    if (known !== undefined) return;
    const deadlineMicros = node.now + VOTE_TIMEOUT;
    state.decisions = { ...state.decisions, [tx]: 'voting' };
    state.ballots = { ...state.ballots, [tx]: { request, yes: [], deadlineMicros } };
    for (const peer of peers) {
      const canCommit = operation.kind === 'pay()' || peer !== peers.at(-1);
      node.send(peer, { type: 'prepare', tx, canCommit });
    }
  },
  vote(node: Node, event: Received): void {
    const { from, message } = event;
    const tx = transactionOf(node, event);
    if (typeof message.yes !== 'boolean')
      throw new CodeError(`${from} sent a vote whose field yes is neither true nor false.`);
    const ballot = node.state.ballots[tx];
    if (ballot === undefined || ballot.yes.includes(from)) return;
    const yes = [...ballot.yes, from];
    if (!message.yes) decide(node, tx, 'abort', `${from} voted No`);
    else if (yes.length === node.peers.length) decide(node, tx, 'commit', 'all votes are Yes');
    else node.state.ballots = { ...node.state.ballots, [tx]: { ...ballot, yes } };
  },
  query(node: Node, event: Received): void {
    const tx = transactionOf(node, event);
    const outcome = node.readonlyState.decisions[tx];
    if (outcome === 'commit' || outcome === 'abort')
      node.send(event.from, { type: 'decision', tx, outcome });
  },
  checkDeadlines(node: Node): void {
    node.setTimer('checkDeadlines', TICK);
    for (const [tx, { deadlineMicros }] of Object.entries(node.readonlyState.ballots))
      if (deadlineMicros <= node.now) decide(node, tx, 'abort', 'a vote is missing');
  },
};

/** Starts the coordinator, which aborts the transactions that a crash interrupted. */
export const startCoordinator = (node: Node): void => {
  node.setTimer('checkDeadlines', TICK);
  for (const [tx, decision] of Object.entries(node.state.decisions))
    if (decision === 'voting') decide(node, tx, 'abort', 'it restarted before deciding');
};
