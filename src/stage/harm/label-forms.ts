import { clamp } from '../../sim/data/arithmetic.ts';
import { wrapWords } from '../../text/text-width.ts';
import { SMALL_FONT_SIZE, textWidth, wrapText } from '../labels/text-fit.ts';
import type { Size } from '../layout/geometry.ts';

/** One way to typeset a violation's label: its lines, font size (`type`) and overall size. */
export interface ViolationLabelVariant {
  readonly lines: readonly string[];
  readonly type: number;
  readonly size: Size;
}

/** A label's measures in stage units. `sign` is the room for the cross before the words. */
export const VIOLATION_LABEL_DIMENSIONS = { padding: 8, sign: 18, leading: 3 } as const;

const LARGE_TYPE = 17;
const MIN_STAGE_FOR_LARGE_TYPE: Size = { width: 560, height: 300 };
/** The vertical padding of a label. With the slim padding, it fits on the line reserved for a quorum's count. */
const VERTICAL_PADDING = { usual: 9, slim: 3 } as const;
const MAX_LINES = 4;
/**
 * The line widths to try, as fractions of the unbroken label's width. They break it into about one, two and three
 * lines.
 */
const WRAPS = [1.1, 0.68, 0.42] as const;
const MIN_LINE_WIDTH = 64;
const STAGE_MARGIN = 50;

/** Lists the ways to typeset a violation's label, from the most legible to the most compact. */
export const violationLabelVariants = (
  label: string,
  stage: Size,
  isProminent: boolean,
): readonly ViolationLabelVariant[] => {
  const widest = stage.width - STAGE_MARGIN;
  const formOf = (
    type: number,
    share: number,
    padding: number = VERTICAL_PADDING.usual,
  ): ViolationLabelVariant => {
    const room = clamp(share * textWidth(label), MIN_LINE_WIDTH, widest);
    const whole = wrapWords(label.split(' '), (line) => textWidth(line) <= room);
    // A user's monitor may give a label of any length.
    const fits = whole.length <= MAX_LINES && whole.every((line) => textWidth(line) <= widest);
    const lines = fits ? whole : wrapText(label, widest, MAX_LINES).lines;
    const width = Math.max(...lines.map((line) => textWidth(line, type)));
    const height = lines.length * (type + VIOLATION_LABEL_DIMENSIONS.leading) + padding;
    return {
      lines,
      type,
      size: {
        width: width + VIOLATION_LABEL_DIMENSIONS.sign + 2 * VIOLATION_LABEL_DIMENSIONS.padding,
        height,
      },
    };
  };
  const { height, width } = MIN_STAGE_FOR_LARGE_TYPE;
  const isLarge = isProminent && stage.width >= width && stage.height >= height;
  return [
    ...(isLarge ? WRAPS.slice(0, 2) : []).map((share) => formOf(LARGE_TYPE, share)),
    ...WRAPS.map((share) => formOf(SMALL_FONT_SIZE, share)),
    formOf(SMALL_FONT_SIZE, WRAPS[0], VERTICAL_PADDING.slim),
  ];
};
