import type { MotionProps, m } from 'framer-motion';
import { memo } from 'react';
import { isSameValue } from '../sim/data/same-value.ts';
import type { BoxStyle } from '../sim/protocol/figure.ts';
import { cssColour } from '../ui/epoch.ts';
import { translate } from '../ui/svg-translate.ts';
import {
  type BoxShape,
  INK,
  LINE_HEIGHT,
  type PathShape,
  type Shape,
  type ShapeSubject,
  type TextShape,
} from './shapes.ts';

const FILL_OPACITY: Readonly<Record<BoxStyle, number>> = {
  filled: 1,
  tinted: 0.2,
  outlined: 0,
  dashed: 0,
  plain: 0,
};
/** The same timing as `--calm` and `--ease`. */
const TRANSITION = { duration: 0.24, ease: [0.2, 0, 0.1, 1] } as const;
const DASHES = '4 4';
/** Centres text on its position. Slide editors ignore `dominant-baseline`. */
const BASELINE_SHIFT = 0.34;

/** Callbacks for pointing at and clicking a shape. */
export interface SubjectHandlers {
  readonly onHover: (subject: ShapeSubject | null) => void;
  readonly onSelect: (subject: ShapeSubject) => void;
}

/** The animated elements of framer-motion, which loads later than a figure. */
export type MotionElements = typeof m;

interface Props<Kind extends Shape> {
  readonly shape: Kind;
  /** Without these, the shape changes at once. */
  readonly motion: MotionElements | undefined;
  readonly isHighlighted: boolean;
}

const Text = ({ shape, isHighlighted }: Props<TextShape>) => (
  <text
    x={shape.x}
    y={shape.y + BASELINE_SHIFT * shape.size}
    fontSize={shape.size}
    fontWeight={shape.isBold ? 700 : 400}
    textAnchor={shape.anchor ?? 'middle'}
    textDecoration={isHighlighted ? 'underline' : undefined}
    fill={shape.colour}
  >
    {shape.text}
  </text>
);

const Path = ({ shape, motion, isHighlighted }: Props<PathShape>) => {
  const { d, colour, fillOpacity } = shape;
  const paint = {
    stroke: colour,
    strokeWidth: shape.strokeWidth + (isHighlighted ? 1.6 : 0),
    strokeDasharray: shape.isDashed ? DASHES : 'none',
    fill: fillOpacity === undefined ? 'none' : colour,
    fillOpacity: fillOpacity ?? 0,
  };
  if (motion)
    return <motion.path {...paint} initial={false} animate={{ d }} transition={TRANSITION} />;
  return (
    <>
      <path {...paint} d={d} />
      {shape.tip !== undefined && (
        <path d={d} fill="none" strokeWidth={10} pointerEvents="stroke" />
      )}
    </>
  );
};

/** Motion gives its values with their unit. */
const transformOf: MotionProps['transformTemplate'] = ({ x = 0, y = 0 }) =>
  translate(Number.parseFloat(`${x}`), Number.parseFloat(`${y}`));

const Box = ({ shape, motion, isHighlighted }: Props<BoxShape>) => {
  const { x, y, width, height, radius, style, colour, lines, fraction = 0 } = shape;
  const outline = (margin: number) => ({
    x: -width / 2 - margin,
    y: -height / 2 - margin,
    width: width + 2 * margin,
    height: height + 2 * margin,
    rx: radius + margin,
  });
  const paint = {
    ...outline(0),
    fill: colour,
    stroke: style === 'plain' ? 'none' : colour,
    strokeWidth: 1.6,
    strokeDasharray: style === 'dashed' ? DASHES : 'none',
  };
  const fillOpacity = FILL_OPACITY[style];
  const pitch = Math.min(
    Math.max(LINE_HEIGHT + 3, lines[0]?.size ?? 0),
    (height - 4) / lines.length,
  );
  const textColour = (isDetail: boolean): string => {
    if (style === 'filled') return 'var(--on-epoch)';
    return isDetail || style === 'tinted' || fraction > 0 ? INK : colour;
  };
  const content = (
    <>
      {motion ? (
        <motion.rect {...paint} initial={false} animate={{ fillOpacity }} transition={TRANSITION} />
      ) : (
        <rect {...paint} fillOpacity={fillOpacity} />
      )}
      {fraction > 0 && (
        <rect
          {...outline(0)}
          width={width * Math.min(1, fraction)}
          fill={colour}
          fillOpacity={0.3}
        />
      )}
      {(isHighlighted || shape.isMarked) && (
        <rect
          {...outline(3)}
          fill="none"
          stroke={isHighlighted ? cssColour('accent') : INK}
          strokeWidth={isHighlighted ? 2.2 : 1.4}
        />
      )}
      {lines.map(({ text, size, isDetail = false }, row) => {
        const baseline = (row - (lines.length - 1) / 2) * pitch + BASELINE_SHIFT * size;
        return (
          <text
            key={baseline}
            y={baseline}
            fontSize={size}
            fontWeight={isDetail ? 400 : 700}
            textAnchor="middle"
            textDecoration={shape.isStruck ? 'line-through' : undefined}
            fill={textColour(isDetail)}
          >
            {text}
          </text>
        );
      })}
    </>
  );
  if (!motion) return <g transform={`translate(${x} ${y})`}>{content}</g>;
  return (
    <motion.g
      initial={{ x, y: y - 12, opacity: 0 }}
      animate={{ x, y, opacity: 1 }}
      exit={{ y: y + 18, opacity: 0 }}
      transformTemplate={transformOf}
      transition={TRANSITION}
    >
      {content}
    </motion.g>
  );
};

/** Draws one shape. Layout creates new objects every time, so shapes are compared by value. */
export const ShapeView = memo(
  ({
    shape,
    handlers,
    ...state
  }: Props<Shape> & { readonly handlers: SubjectHandlers | undefined }) => {
    const { subject } = shape;
    const pointer = handlers !== undefined &&
      subject !== undefined &&
      subject.nodes.length > 0 && {
        cursor: 'pointer',
        'data-subject': subject.message ?? subject.nodes[0],
        'data-highlighted': state.isHighlighted,
        onPointerEnter: () => handlers.onHover(subject),
        onPointerLeave: () => handlers.onHover(null),
        onClick: () => handlers.onSelect(subject),
      };
    return (
      <g data-tip={shape.tip || undefined} {...pointer}>
        {shape.kind === 'text' && <Text shape={shape} {...state} />}
        {shape.kind === 'path' && <Path shape={shape} {...state} />}
        {shape.kind === 'box' && <Box shape={shape} {...state} />}
      </g>
    );
  },
  isSameValue,
);
