import { formatList, hashOf } from '../../kit/internal.ts';
import { finalDeliveries } from './inbox.ts';
import { deliver, recordHistory, submitPending } from './multicast.ts';
import { initialViewState, type Node, rankOf, type View } from './state.ts';

/** Moves to a later view: a survivor finishes the old view first, and a joiner takes the group's state. */
export const install = (node: Node, next: View): void => {
  const { state } = node;
  if (next.id <= state.view.id) return;
  const wasMember = rankOf(state) >= 0;
  const survived = next.survivors.includes(node.id) && !state.hasRestarted;
  if (survived) {
    const remaining = finalDeliveries(state.self, state.inbox, next.flushed);
    if (remaining.length > 0)
      node.note('catches up from the flush', {
        id: 'flushed',
        rule: 'virtual-synchrony/flush-before-view',
      });
    for (const multicast of remaining) deliver(node, multicast);
  }
  Object.assign(state, initialViewState(next));
  state.hasRestarted = false;
  // Only a survivor knows that the group has not delivered its pending updates.
  state.outbox = survived ? state.outbox.map((each) => ({ ...each, sequence: 0 })) : [];
  if (rankOf(state) < 0) {
    state.outbox = [];
    if (survived) node.note('leaves the group', { id: 'left', important: true });
    else if (wasMember)
      node.note(`learns that view ${next.id} excludes it`, { id: 'excluded', important: true });
    return;
  }
  if (!survived && node.ruleEnabled('virtual-synchrony/state-transfer')) {
    state.replica = next.replica;
    node.note('takes the group’s state', {
      id: 'joined',
      rule: 'virtual-synchrony/state-transfer',
    });
  }
  const members = formatList(next.members);
  const { applied, entries } = state.replica;
  recordHistory(node, next.members.join(' '));
  node.note(`installs view ${next.id} with ${members}`, {
    id: 'installed',
    data: {
      view: next.id,
      members,
      survived,
      hasSurvivors: next.survivors.length > 0,
      applied,
      digest: hashOf(entries),
    },
    important: true,
  });
  submitPending(node);
};
