import type { Listing } from '../../../kit/algorithm/listing.ts';
import type { VariableReader } from '../../../narration/variables.ts';
import type { NodeView } from '../../../sim/protocol/world-view.ts';
import type { Run } from '../../../sim/run/run.ts';

/** The run, and the parts of its protocol that load with the panel. */
export interface InspectorPanelProps {
  readonly run: Run;
  readonly reader: VariableReader;
  readonly listing: Listing;
  /** True if the page has the side view, so that the panel may link to its Algorithm and States tabs. */
  readonly hasSideView: boolean;
}

/** The props of the panel of a server or a client. */
export interface NodePanelProps extends InspectorPanelProps {
  readonly node: NodeView;
}
