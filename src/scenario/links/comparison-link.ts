import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { MAXIMUM_BRANCH_NAME } from './branch-limits.ts';
import { type EncodedLink, encodeTreeLink } from './encode-link.ts';
import { formatPairedView, type PairedView } from './paired-view.ts';

interface LinkedComparison {
  readonly protocol: Pick<Protocol, 'revision'>;
  readonly sides: readonly { readonly label: string; readonly scenario: Scenario }[];
  readonly untilMicros: Micros;
}

/** Encodes two runs as a link that opens them side by side: two branches, the end of the comparison and `view=paired`. */
export const comparisonLink = (
  { protocol, sides, untilMicros }: LinkedComparison,
  view: PairedView = {},
): EncodedLink => {
  const branches = sides.map(({ label, scenario }) => ({
    name:
      label.length > MAXIMUM_BRANCH_NAME ? `${label.slice(0, MAXIMUM_BRANCH_NAME - 1)}…` : label,
    parent: null,
    forkMicros: 0,
    scenario: { ...scenario, untilMicros: Math.max(scenario.untilMicros, untilMicros) },
    off: [],
  }));
  const link = encodeTreeLink({
    tree: { branches, current: 0 },
    atMicros: untilMicros,
    eventCount: null,
    revision: protocol.revision,
  });
  return link.kind === 'link' ? { ...link, hash: `${link.hash}&${formatPairedView(view)}` } : link;
};
