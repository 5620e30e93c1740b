import { entryColour } from '../../kit/figures/colours.ts';
import type { Chip, Phrase } from '../../kit/variables/value.ts';
import type { Copy, CopyState, Holdings } from '../../sim/protocol/copies.ts';
import type { FigureColour } from '../../sim/protocol/figure.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { copiesAtLocation } from '../cluster/places.ts';
import { flattenPhrase } from './values.ts';

/** A chip (the small box that shows a stored value), with the style and colour that it has on the stage. */
export interface StyledValueChip {
  readonly label: string;
  readonly index: number | undefined;
  /** A log entry's epoch in the protocol's words: `term 2`. */
  readonly epoch: string | undefined;
  readonly state: CopyState;
  readonly colour: FigureColour;
  /** The stored value to highlight when the user points at this chip. */
  readonly copy: Copy | undefined;
}

/** A part of a drawn value. */
export type ValueDisplayPiece = string | StyledValueChip;

type Style = Pick<Protocol, 'colours' | 'epochWord'>;

const epochText = ({ epochWord }: Style, epoch: number | undefined): string | undefined =>
  epoch === undefined ? undefined : `${epochWord} ${epoch}`;

/** Returns the chip for a copy of a value, such as one that a message carries. */
export const copyToDisplayPieces = (style: Style, copy: Copy): StyledValueChip => {
  const { colour, epoch, label, place, state } = copy;
  const index = place.kind === 'index' ? place.index : undefined;
  return { label, index, epoch: epochText(style, index && epoch), state, colour, copy };
};

const findCopy = (holdings: Holdings, { epoch, id, index }: Chip): Copy | undefined => {
  const inLog =
    index === undefined ? undefined : copiesAtLocation(holdings, { kind: 'index', index });
  const candidates =
    inLog ?? holdings.copies.filter((copy) => copy.id === id || copy.contains?.includes(id));
  return candidates.findLast((copy) => epoch === undefined || (copy.epoch ?? epoch) === epoch);
};

const defaultColour = ({ colours }: Style, { epoch, id }: Chip): FigureColour => {
  if (colours !== 'epoch') return { value: id };
  return epoch === undefined ? 'neutral' : entryColour(epoch);
};

/**
 * Converts a phrase to text and chips. The chips are styled from this server's own `holdings` (its stored copies), so
 * they show only what the server knows.
 */
export const phraseToDisplayPieces = (
  style: Style,
  holdings: Holdings,
  phrase: Phrase,
): readonly ValueDisplayPiece[] =>
  flattenPhrase(phrase).map((piece) => {
    if (typeof piece === 'string') return piece;
    const copy = findCopy(holdings, piece);
    return {
      label: piece.label,
      index: piece.index,
      epoch: epochText(style, piece.epoch),
      state: piece.state ?? copy?.state ?? 'held',
      colour: copy?.colour ?? piece.colour ?? defaultColour(style, piece),
      copy,
    };
  });
