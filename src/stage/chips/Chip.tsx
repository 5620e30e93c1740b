import type { SVGProps } from 'react';
import { clamp } from '../../sim/data/arithmetic.ts';
import type { CopyState } from '../../sim/protocol/copies.ts';
import forms from '../../ui/CopyChip.module.css';
import { SMALL_TYPE, textWidth } from '../labels/text-fit.ts';
import styles from './Chips.module.css';
import { CHIP } from './chip-geometry.ts';

/** The style of a chip (the box for one stored value or log entry), which shows the state of that value. */
export type ChipForm = CopyState | 'variable' | 'discarded' | 'empty' | 'folded';

interface ChipProps extends SVGProps<SVGGElement> {
  readonly form: ChipForm;
  readonly text: string;
  readonly width: number;
  readonly isLit?: boolean;
  /** True to draw a second chip behind this one, which shows that there are further values. */
  readonly isStack?: boolean;
}

/** Text that is longer than its room by more than this factor gets a smaller type. */
const MAX_SQUEEZE = 1.12;

const TYPE_SIZES: Partial<Record<ChipForm, number>> = {
  variable: CHIP.variableType,
  empty: CHIP.variableType,
  folded: SMALL_TYPE,
};

/** Returns the attributes of a chip's rectangle, grown by a margin. */
export const chipOutline = (width: number, margin: number) => ({
  x: -width / 2 - margin,
  y: -CHIP.height / 2 - margin,
  width: width + 2 * margin,
  height: CHIP.height + 2 * margin,
  rx: Math.min(8, width / 2.5) + margin,
});

/** Draws a chip: a small box with a value, in the current colour and centred on the origin. */
export const Chip = ({ form, text, width, isLit, isStack, children, ...group }: ChipProps) => {
  const room = width - 2 * CHIP.padding + 1;
  const size = clamp(
    Math.floor((MAX_SQUEEZE * room) / textWidth(text, 1)),
    SMALL_TYPE,
    TYPE_SIZES[form] ?? CHIP.type,
  );
  const strike = Math.max(CHIP.sliverWidth, width - 8) / 2;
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
        <g className={styles['lock']} transform={`translate(${width / 2 - 3} ${-CHIP.height / 2})`}>
          <circle r={7.5} />
          <path d="M-2.5-1v-2a2.5 2.5 0 0 1 5 0v2" />
          <rect x={-4.5} y={-1.5} width={9} height={6.5} rx={1.5} />
        </g>
      )}
      {children}
    </g>
  );
};
