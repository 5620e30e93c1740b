import { formatList } from '../../kit/presentation/words.ts';
import { capitalised } from '../../scenario/wording.ts';
import type { SessionState } from '../../session/state.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { QuorumMeter } from '../../sim/protocol/descriptions.ts';
import { cssColour } from '../../ui/epoch.ts';
import type { NodeAppearance } from '../appearance.ts';
import { outcomeOfCaption } from '../proof.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { chooseNodeAwaitingQuorum, quorumMeterTitle } from './quorum-members.ts';
import type { QuorumViewModel } from './quorum-view-model.ts';
import { nodesNamedInCaption, stopReportsDecision } from './shown-quorums.ts';

const NO_METERS: readonly QuorumMeter[] = [];

/**
 * Returns a node's quorum meters (its counts of replies): the full ones of its decision if the caption describes that,
 * or else those that it is waiting for.
 */
export const quorumMetersAt = (state: SessionState, id: NodeId): readonly QuorumMeter[] => {
  const proof = outcomeOfCaption(state)?.proof;
  const pending = stageViewModelOf(state)?.nodes.get(id)?.quorums ?? NO_METERS;
  const isSelected = state.selection?.kind === 'node' && state.selection.id === id;
  return proof?.node === id && !(isSelected && pending.length > 0) ? proof.meters : pending;
};

/** Returns the server whose meter is shown: the one that decides at this instant, or else the selected or most urgent one. */
export const serverCollectingQuorum = (
  state: SessionState,
  nodes: readonly NodeAppearance[],
): NodeId | undefined => {
  const { selection } = state;
  const selected = nodes.find(
    ({ id, quorums }) => selection?.kind === 'node' && selection.id === id && quorums.length > 0,
  );
  const outcome = outcomeOfCaption(state);
  // If the caption reports a decision or a success, show only that decision's meter. The next decision's would seem to
  // contradict the caption.
  const isDecision = outcome !== null && stopReportsDecision(outcome);
  const id =
    isDecision && outcome?.atMicros === state.run?.nowMicros
      ? outcome?.proof?.node
      : (selected?.id ??
        (isDecision
          ? outcome?.proof?.node
          : chooseNodeAwaitingQuorum(nodes, nodesNamedInCaption(state))?.id));
  return nodes.find((node) => node.id === id)?.id;
};

/** Returns the checklist (a set of servers that must all reply), if any, that a server on each side is waiting for. */
export const awaitedChecklists = (state: SessionState): readonly QuorumViewModel[] => {
  const view = state.pendingSeek === null ? stageViewModelOf(state) : null;
  return (view?.sideStatuses ?? []).flatMap(({ part }) => {
    const node = serverCollectingQuorum(
      state,
      part.servers.flatMap((id) => view?.nodes.get(id) ?? []),
    );
    const [meter] = node === undefined ? [] : quorumMetersAt(state, node);
    if (node === undefined || !meter?.isChecklist) return [];
    const { have, needed, note, noun } = meter;
    const from = have.length > 0 ? `, from ${formatList(have)}` : '';
    return {
      key: `${node} checklist`,
      node,
      members: have,
      isChecklist: true,
      isComplete: have.length >= needed && note === undefined,
      isEarlier: false,
      isInner: false,
      colour: cssColour('accent'),
      title: noun === undefined ? quorumMeterTitle(meter) : capitalised(quorumMeterTitle(meter)),
      lines: [`${node} has ${have.length} of the ${needed} needed${from}`, ...(note ? [note] : [])],
      counts: [meter],
      warning: null,
      overlap: null,
    };
  });
};
