import { type EventOf, formatList, withEntry } from '../../kit/internal.ts';
import {
  digestOf,
  isValidNewView,
  isValidViewChange,
  type NewView,
  planNewView,
  signed,
  type ViewChange,
} from './certificates.ts';
import {
  currentTimeoutMicros,
  logPrePrepare,
  orderWaiting,
  requestText,
  resetRequestTimer,
  sendPrepare,
} from './normal-case.ts';
import {
  highWaterMark,
  isPrimary,
  lowWaterMark,
  type Node,
  type Pbft,
  provenCheckpoint,
} from './replica.ts';
import { adoptCheckpoint } from './state-transfer.ts';

/* Castro and Liskov, OSDI 1999: view changes (§4.4) and their timing (§4.5.2). */

/** Starts a view change because a request or a NEW-VIEW is overdue. */
export const onTimeout = (node: Node): void => {
  const { view, waiting } = node.state;
  const why =
    node.role === 'normal'
      ? `times out waiting for ${requestText(waiting[0] ?? null)}`
      : `times out waiting for view ${view}`;
  startViewChange(node, view + 1, why);
};

/** Stops voting and broadcasts VIEW-CHANGE with the prepared certificates. */
export const startViewChange = (node: Node, view: number, why: string): void => {
  const { state, id } = node;
  state.view = view;
  state.failures += 1;
  const { digest, number, proof } = provenCheckpoint(state);
  const vote: ViewChange = signed(id, {
    phase: 'view-change',
    view,
    stable: { number, digest, proof },
    prepared: [...state.log.values()].flatMap(({ prepared }) => prepared ?? []),
  } as const);
  state.changes = withEntry(state.changes, id, vote);
  node.cancelTimer('viewChangeTimeout');
  node.become('changingView');
  node.sendAll(state.group.replicas, { type: 'viewChange', vote });
  node.note(`${why} and broadcasts VIEW-CHANGE for view ${view}`, {
    section: '§4.4',
    important: true,
  });
  checkViewChangeQuorum(node, true);
};

export const onViewChange = (
  node: Node,
  { from, message: { vote } }: EventOf<Pbft, 'viewChange'>,
): void => {
  const { changes, entered, group } = node.state;
  const { view } = vote.of;
  const before = changes.get(from)?.of.view ?? 0;
  if (vote.signer !== from || view <= entered || view <= before) return;
  if (!isValidViewChange(group, vote)) return;
  node.state.changes = withEntry(changes, from, vote);
  const ahead = [...node.state.changes.values()].flatMap(({ of }) =>
    of.view > node.state.view ? [of.view] : [],
  );
  // At least one of f + 1 replicas is correct (§4.5.2).
  if (ahead.length > group.faulty && node.ruleEnabled('pbft/join-others'))
    startViewChange(node, Math.min(...ahead), `joins ${ahead.length} other replicas`);
  else checkViewChangeQuorum(node, before < node.state.view);
};

/**
 * The new primary sends NEW-VIEW once it has 2f + 1 VIEW-CHANGEs. Other replicas start their
 * timers then, and also count votes for later views, whose senders will never return to this one.
 */
const checkViewChangeQuorum = (node: Node, isNewVote: boolean): void => {
  const { state, id } = node;
  const { view } = state;
  if (view === state.entered) return;
  const supporting = [...state.changes.values()].filter(({ of }) => of.view >= view);
  const changes = supporting.filter(({ of }) => of.view === view);
  if (!isPrimary(node) || changes.length < state.group.quorum) {
    if (isNewVote && supporting.length >= state.group.quorum)
      node.setTimer('viewChangeTimeout', currentTimeoutMicros(node));
    return;
  }
  const { requests } = planNewView(changes, node.ruleEnabled('pbft/highest-view-wins'));
  const orders = requests.map(({ number, request }) => ({
    order: signed(id, { phase: 'pre-prepare', view, number, digest: digestOf(request) } as const),
    request,
  }));
  const newView: NewView = { view, changes, orders };
  node.sendAll(state.group.replicas, { type: 'newView', ...newView });
  const carried = requests.map(({ number, request }) => `${requestText(request)} at ${number}`);
  node.note(
    `broadcasts NEW-VIEW for view ${view}${carried.length === 0 ? '' : `, carrying over ${formatList(carried)}`}`,
    { section: '§4.4', important: true },
  );
  enterView(node, newView);
};

export const onNewView = (node: Node, { message }: EventOf<Pbft, 'newView'>): void => {
  const { entered, group, view } = node.state;
  if (message.view <= entered || message.view < view) return;
  const how = {
    checks: node.ruleEnabled('pbft/check-new-view'),
    highestWins: node.ruleEnabled('pbft/highest-view-wins'),
  };
  if (!isValidNewView(group, message, how))
    return node.note(
      `rejects NEW-VIEW for view ${message.view} because it does not follow from the enclosed VIEW-CHANGEs`,
      {
        rule: 'pbft/check-new-view',
        important: true,
      },
    );
  const { changes, orders } = message;
  enterView(node, { view: message.view, changes, orders });
  node.note(`enters view ${message.view}`, { section: '§4.4' });
};

/** Enters a view and runs the normal case on its initial PRE-PREPAREs. */
const enterView = (node: Node, newView: NewView): void => {
  const { state } = node;
  const { changes, orders, view } = newView;
  state.view = view;
  state.entered = view;
  state.newView = newView;
  node.become('normal');
  if (state.tentative !== null) {
    const isKept = orders.some(({ order }) => order.of.digest === state.tentative);
    state.tentative = null;
    if (!isKept)
      node.note(
        `rolls back its tentative execution because view ${view} did not carry the request over`,
        {
          id: 'answer-taken-back',
          section: '§5.1, tentative execution',
          important: true,
        },
      );
  }
  const { stable } = planNewView(changes, true);
  adoptCheckpoint(node, stable);
  // Requests beyond those carried over were never acknowledged, so reads need not wait for them.
  state.repliedUpTo = Math.min(state.repliedUpTo, stable.number + orders.length);
  for (const ordered of orders) {
    const { number } = ordered.order.of;
    if (number <= lowWaterMark(state) || number > highWaterMark(node)) continue;
    if (isPrimary(node)) logPrePrepare(node, ordered);
    else sendPrepare(node, ordered);
  }
  if (isPrimary(node)) orderWaiting(node);
  resetRequestTimer(node);
};
