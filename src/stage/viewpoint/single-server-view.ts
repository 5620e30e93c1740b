import { nodeDescriptionOf } from '../../narration/cluster.ts';
import { summariseCluster } from '../../session/view/cluster-summary.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { type NodeAppearance, nodeAppearance } from '../appearance.ts';
import { type ChipRowLayout, layoutChipRows } from '../chips/rows.ts';
import { nodeLabelSpans } from '../layout/label-spans.ts';
import type { StageLayout } from '../layout/layout.ts';

/**
 * Returns a server's appearance and row as if it were the only server. On the usual stage they reveal facts about the
 * others: a leader is called stale, and a row has a slot for an entry that only another server holds.
 */
export const singleServerViewOf = (
  run: Run,
  server: NodeId,
  layout: StageLayout,
): { readonly appearance: NodeAppearance; readonly row: ChipRowLayout | undefined } => {
  const node = run.world.node(server);
  const appearance = nodeAppearance(
    node,
    nodeDescriptionOf(run.protocol, node.state),
    run.protocol,
    '',
  );
  const summary = summariseCluster(run, [node], {});
  const columns = summary.columns.filter(({ cells }) => cells.get(server)?.copies.length);
  const view = {
    summary: { ...summary, columns },
    labels: new Map(),
    nodes: new Map([[server, appearance]]),
  };
  return {
    appearance,
    row: new Map(layoutChipRows(view, layout, nodeLabelSpans(layout))).get(server),
  };
};
