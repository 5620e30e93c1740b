import type { OperationKind } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';

/** The moves that a challenge lets the stage offer at the moment shown. */
export interface AllowedStageMoves {
  readonly allows: (action: Intervention) => boolean;
  /** Returns true if a client takes part in the challenge. The stage hides the other clients. */
  readonly usesClient: (client: NodeId) => boolean;
  readonly allowsRequest: (client: NodeId, kind: OperationKind) => boolean;
  /** Returns the menu of a node, or of the link between two. */
  readonly actionsAt: (
    node: NodeId,
    other?: NodeId,
  ) => readonly { readonly label: string; readonly perform: () => void }[];
}
