import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { FigureColour, FigureHeading, SequenceArrow } from '../../../sim/protocol/figure.ts';

/** A coloured phrase. */
export interface Phrase {
  readonly text: string;
  readonly colour: FigureColour;
  readonly isDetail?: boolean;
}

/** Something on a lifeline. */
export type Mark = { readonly node: NodeId } & (
  | { readonly kind: 'send'; readonly message: string; readonly event: number }
  | {
      readonly kind: SequenceArrow['status'];
      readonly message: string;
      readonly colour: FigureColour;
    }
  | ({ readonly kind: 'result' | 'value' } & Phrase)
  | { readonly kind: 'crash' | 'pause' | 'return' }
);

/** A round of messages, or some faults. Each node's marks are in their true order, also across columns. */
export interface RunColumn {
  readonly heading: readonly Phrase[];
  readonly marks: readonly Mark[];
  /** Set where the user acted. */
  readonly isAction: boolean;
  /** The groups that are cut off from the largest one, from this column on. */
  readonly apart?: readonly (readonly NodeId[])[];
}

/** A whole run as one sequence diagram. It is no part of the protocols' API. */
export interface RunDiagram {
  readonly lifelines: readonly FigureHeading[];
  readonly columns: readonly RunColumn[];
  /** Sentences that say what is not drawn. */
  readonly omissions: readonly string[];
}
