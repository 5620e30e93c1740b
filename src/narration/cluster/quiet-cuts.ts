import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Intervention, isDestruction } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { type CutLinks, linkKey } from './partitions.ts';

const subsumes = (fault: Intervention, from: NodeId, to: NodeId): boolean =>
  fault.kind === 'partition'
    ? fault.groups.some((group) => group.includes(from) !== group.includes(to))
    : isDestruction(fault) && fault.node === from;

/**
 * Returns the links that a run from the table of failures cuts early, so that a server's last messages never arrive.
 * These cuts count as part of the failure that follows, so they are not drawn and get no caption. A link that is cut in
 * both directions is not included.
 */
export const hiddenSetupCutsOf = ({ freePlay, script }: Scenario): CutLinks => {
  const actions = freePlay?.claim === undefined ? [] : script.map((each) => each.intervention);
  const links = actions.flatMap((cut) => (cut.kind === 'cut' ? linkKey(cut.from, cut.to) : []));
  return new Set(
    actions.flatMap((cut, index) =>
      cut.kind === 'cut' &&
      !links.includes(linkKey(cut.to, cut.from)) &&
      actions.slice(index).some((later) => subsumes(later, cut.from, cut.to))
        ? linkKey(cut.from, cut.to)
        : [],
    ),
  );
};
