import { type MessageLane, type Point, pathThrough } from '../layout/geometry.ts';
import { lanePath } from '../links/lanes.ts';
import styles from './Marks.module.css';
import { pillBox } from './pill-box.ts';
import { CALLOUT_LINE_PIXELS, type PlacedCallout } from './place-callout.ts';

/** A short text in the current colour, which hides the lines behind it. */
export const LabelPill = ({ centre, text }: { readonly centre: Point; readonly text: string }) => {
  const { left, top, right, bottom } = pillBox(centre, text);
  return (
    <g className={styles['pill']}>
      <rect x={left} y={top} width={right - left} height={bottom - top} rx={(bottom - top) / 2} />
      <text x={centre.x} y={centre.y + 5}>
        {text}
      </text>
    </g>
  );
};

/** An arrow along a lane, in the current colour and stroke width. */
export const Arrow = ({ lane }: { readonly lane: MessageLane }) => {
  const { control, end } = lane;
  const degrees = (Math.atan2(end.y - control.y, end.x - control.x) * 180) / Math.PI;
  return (
    <g className={styles['arrow']}>
      <path d={lanePath(lane)} />
      <polygon
        points="-2,0 -14,-5.5 -14,5.5"
        transform={`translate(${end.x} ${end.y}) rotate(${degrees})`}
      />
    </g>
  );
};

/** A few words in a box that points at their subject. */
export const CalloutBox = ({ box: { left, top, right, bottom }, lines, tail }: PlacedCallout) => (
  <g className={styles['callout']} data-callout="">
    <path d={pathThrough(tail, true)} />
    <rect x={left} y={top} width={right - left} height={bottom - top} rx={7} />
    {lines.map((line, row) => (
      <text key={line} x={(left + right) / 2} y={top + 2 + (row + 1) * CALLOUT_LINE_PIXELS}>
        {line}
      </text>
    ))}
  </g>
);
