import type { SVGProps } from 'react';
import { clamp } from '../../sim/data/arithmetic.ts';
import type { CopyState } from '../../sim/protocol/copies.ts';
import forms from '../../ui/CopyChip.module.css';
import { SMALL_FONT_SIZE, textWidth } from '../labels/text-fit.ts';
import styles from './Chips.module.css';
import { CHIP_DIMENSIONS } from './chip-geometry.ts';

/** The style of a chip (the box for one stored value or log entry), which shows the state of that value. */
export type ChipVariant = CopyState | 'variable' | 'discarded' | 'empty' | 'folded';

interface ValueChipProps extends SVGProps<SVGGElement> {
  readonly form: ChipVariant;
  readonly text: string;
  readonly width: number;
  readonly isLit?: boolean;
  /** True to draw a second chip behind this one, which shows that there are further values. */
  readonly isStack?: boolean;
}

/** Text that is longer than its room by more than this factor gets a smaller type. */
const MAX_SQUEEZE = 1.12;

const TYPE_SIZES: Partial<Record<ChipVariant, number>> = {
  variable: CHIP_DIMENSIONS.variableType,
  empty: CHIP_DIMENSIONS.variableType,
  folded: SMALL_FONT_SIZE,
};

/** Returns the attributes of a chip's rectangle, grown by a margin. */
export const chipOutline = (width: number, margin: number) => ({
  x: -width / 2 - margin,
  y: -CHIP_DIMENSIONS.height / 2 - margin,
  width: width + 2 * margin,
  height: CHIP_DIMENSIONS.height + 2 * margin,
  rx: Math.min(8, width / 2.5) + margin,
});

/** Draws a chip: a small box with a value, in the current colour and centred on the origin. */
export const ValueChip = ({
  form,
  text,
  width,
  isLit,
  isStack,
  children,
  ...group
}: ValueChipProps) => {
  const room = width - 2 * CHIP_DIMENSIONS.padding + 1;
  const size = clamp(
    Math.floor((MAX_SQUEEZE * room) / textWidth(text, 1)),
    SMALL_FONT_SIZE,
    TYPE_SIZES[form] ?? CHIP_DIMENSIONS.type,
  );
  const strike = Math.max(CHIP_DIMENSIONS.sliverWidth, width - 8) / 2;
  const body = { className: styles['body'], ...chipOutline(width, -1) };
  return (
    <g
      className={`${forms['chip']} ${styles['chip']}`}
      data-state={form}
      data-lit={isLit}
      {...group}
    >
      {isLit && <rect className={styles['glow']} {...chipOutline(width, 2.5)} />}
      {isStack && <rect {...body} transform="translate(3 -3)" />}
      <rect {...body} data-chip="" />
      {text !== '' && (
        <text
          y={size / 3}
          fontSize={size}
          textLength={textWidth(text, size) > room ? room : undefined}
          lengthAdjust="spacingAndGlyphs"
        >
          {text}
        </text>
      )}
      {form === 'discarded' && (
        <path className={styles['strike']} d={`M${-strike} 7L${strike}-7`} />
      )}
      {form === 'locked' && (
        <g
          className={styles['lock']}
          transform={`translate(${width / 2 - 3} ${-CHIP_DIMENSIONS.height / 2})`}
        >
          <circle r={7.5} />
          <path d="M-2.5-1v-2a2.5 2.5 0 0 1 5 0v2" />
          <rect x={-4.5} y={-1.5} width={9} height={6.5} rx={1.5} />
        </g>
      )}
      {children}
    </g>
  );
};
