import type { Copy } from '../../sim/protocol/copies.ts';
import { textWidth } from '../labels/text-fit.ts';

/** The dimensions of a chip (the box for one stored value or log entry), in stage units. */
export const CHIP_DIMENSIONS = {
  height: 25,
  minWidth: 42,
  /** The width of a no-op's chip, which has no text. */
  sliverWidth: 12,
  padding: 5,
  gap: 3,
  type: 17,
  variableType: 15,
} as const;

/** The height of the tray that holds a row of chips. */
export const CHIP_TRAY_HEIGHT = CHIP_DIMENSIONS.height + 2 * CHIP_DIMENSIONS.gap;

/** The greatest width of a row of chips. Data that does not fit is only counted. */
export const MAX_ROW_WIDTH = 212;

/** The height of the line for a row's note. */
export const ROW_NOTE_HEIGHT = 24;

/** The width of the ellipsis that marks omitted slots, and of the ≠ that marks a hidden difference. */
export const HIDDEN_SLOTS_MARK_WIDTH = 12;

/** Returns the width of a chip that shows the whole text. */
export const chipWidth = (text: string, isVariable = false): number =>
  Math.max(
    CHIP_DIMENSIONS.minWidth,
    Math.ceil(textWidth(text, isVariable ? CHIP_DIMENSIONS.variableType : CHIP_DIMENSIONS.type)) +
      2 * CHIP_DIMENSIONS.padding,
  );

/** Returns the width of the chip for a stored value or log entry. */
export const chipWidthOfCopy = ({ isNoOp, isVariable, label }: Copy): number =>
  isNoOp ? CHIP_DIMENSIONS.sliverWidth : chipWidth(label, isVariable);
