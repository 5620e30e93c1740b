import type { NodeId } from '../../sim/data/identifiers.ts';
import type { QuorumMeter } from '../../sim/protocol/descriptions.ts';
import { PLAIN_FONT_SIZE, textWidth, wrapText } from '../labels/text-fit.ts';
import type { Size } from '../layout/geometry.ts';
import { quorumMeterTitle, quorumProgressText, replySlotsOf } from './quorum-members.ts';

/** A line of a quorum's card: a slot for each reply, if any, and then text. */
interface CardLine {
  readonly slots: readonly (NodeId | null)[];
  readonly text: string;
}

/** A card's dimensions, in stage units. */
export const QUORUM_CARD_DIMENSIONS = { padding: 6, line: 23, slot: 26 } as const;

const MAX_SLOTS = 7;
const NOTE_WIDTH = 230;
const BRIEF_WIDTH = 110;
const MAX_WRAPPED_LINES = 4;

const wrap = (text: string, width: number): readonly CardLine[] =>
  wrapText(text, width, MAX_WRAPPED_LINES).lines.map((line) => ({ slots: [], text: line }));

/** Returns the lines of a quorum's card. A brief card keeps only the name of what is counted, and the count. */
export const quorumCardLines = (
  meters: readonly QuorumMeter[],
  isBrief: boolean,
): readonly CardLine[] =>
  meters.flatMap((meter) => {
    const { have, label, needed, note, noun = label, quorum = noun, total } = meter;
    if (isBrief)
      return [
        ...wrap(quorum, BRIEF_WIDTH),
        { slots: [], text: `${have.length} of ${note ? total : needed}` },
      ];
    const slots = replySlotsOf(meter);
    return [
      { slots: [], text: quorumMeterTitle(meter) },
      { slots: slots.length > MAX_SLOTS ? [] : slots, text: quorumProgressText(meter) },
      ...(note === undefined ? [] : wrap(note, NOTE_WIDTH)),
    ];
  });

/**
 * Returns a card's size. Every digit is measured as 0, so that the card keeps its size and position as its count grows.
 */
export const quorumCardSize = (lines: readonly CardLine[]): Size => ({
  width:
    2 * QUORUM_CARD_DIMENSIONS.padding +
    Math.max(
      ...lines.map(
        ({ slots, text }) =>
          slots.length * QUORUM_CARD_DIMENSIONS.slot +
          textWidth(text.replace(/\d/g, '0'), PLAIN_FONT_SIZE),
      ),
    ),
  height: QUORUM_CARD_DIMENSIONS.padding + lines.length * QUORUM_CARD_DIMENSIONS.line,
});
