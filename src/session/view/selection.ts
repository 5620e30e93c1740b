import { isServerId, type MessageId, type NodeId } from '../../sim/data/identifiers.ts';

/** The selected node, message, link or event. */
export type StageSelection =
  /** A server or client. */
  | { readonly kind: 'node'; readonly id: NodeId }
  | { readonly kind: 'message'; readonly id: MessageId }
  | { readonly kind: 'link'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'event'; readonly index: number };

/** Where the page shows the selection's panel: in the column beside the stage, or in a sheet over it. */
export type InspectorLocation = 'column' | 'sheet';

/** Returns the selection if its panel has been opened. */
export const inspectedSelectionOf = (state: {
  readonly selection: StageSelection | null;
  readonly isInspecting: boolean;
}): StageSelection | null => (state.isInspecting ? state.selection : null);

/** Returns the selected server, or null if something else or nothing is selected. */
export const selectedServerOf = ({
  selection,
}: {
  readonly selection: StageSelection | null;
}): NodeId | null => (selection?.kind === 'node' && isServerId(selection.id) ? selection.id : null);
