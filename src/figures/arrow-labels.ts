import { clamp } from '../sim/data/arithmetic.ts';
import type { BoxShape, FigurePoint, ShapeSubject } from './shapes.ts';
import { FONT, fitFirst, textWidth } from './text.ts';

const HEIGHT = 19;
/** The share of the diagram's width that a label in the last two steps may take. */
const RECENT_SHARE = 0.75;
/** Positions along an arrow, in order of preference. */
const POSITIONS = [0.5, 0.38, 0.62, 0.26, 0.74];

/** An arrow of a sequence diagram after layout. */
export interface DrawnArrow {
  readonly from: FigurePoint;
  readonly to: FigurePoint;
  readonly step: number;
  readonly text: string;
  readonly tip: string;
  readonly colour: string;
  readonly subject: ShapeSubject;
}

interface LabelSpace {
  readonly left: number;
  readonly right: number;
  /** The lower edge of the steps' headings. */
  readonly top: number;
  readonly maxWidth: number;
  /** Points of crosses and text that no label may cover. */
  readonly marks: readonly FigurePoint[];
  /** Whether the steps are so narrow that a label over an arrowhead would hide several of them. */
  readonly isNarrow: boolean;
}

const overlap = (a: BoxShape, b: BoxShape): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 + 2 && Math.abs(a.y - b.y) < HEIGHT + 2;

const covers = (label: BoxShape, { x, y }: FigurePoint): boolean =>
  Math.abs(label.x - x) < label.width / 2 + 3 && Math.abs(label.y - y) < HEIGHT / 2 + 4;

const lengthOf = ({ from, to }: DrawnArrow): number => Math.hypot(to.x - from.x, to.y - from.y);

/**
 * Labels each distinct message of a step once, latest step first. Labels avoid each other and the
 * arrowheads; only in the last two steps may they be shortened or cover an arrowhead.
 */
export const placeLabels = (
  arrows: readonly DrawnArrow[],
  { left, right, top, maxWidth, marks, isNarrow }: LabelSpace,
): readonly BoxShape[] => {
  const placed = new Map<string, BoxShape>();
  const sorted = arrows.toSorted((a, b) => b.step - a.step || lengthOf(b) - lengthOf(a));
  const lastStep = sorted[0]?.step ?? 0;
  for (const each of sorted) {
    const { from, to, colour, subject, tip } = each;
    const key = `${each.step} ${each.text}`;
    if (each.text === '' || placed.has(key)) continue;
    const isRecent = each.step >= lastStep - 1;
    const room = isRecent ? Math.max(maxWidth, RECENT_SHARE * (right - left)) : maxWidth;
    // Of `aborted: n2 voted no: b is locked`, the reason for the reason goes first.
    const text = fitFirst([each.text, each.text.replace(/(: .+): .+$/, '$1')], FONT.small, room);
    if (text !== each.text && !isRecent) continue;
    const width = textWidth(text, FONT.small) + 14;
    // A label would hide a short arrow, so it goes beside the arrow's head instead.
    const isShort = Math.abs(to.y - from.y) < 1.8 * HEIGHT && to.x - from.x < width + 24;
    const centres = POSITIONS.map((share) => ({
      x: from.x + share * (to.x - from.x),
      y: from.y + share * (to.y - from.y),
    }));
    const beside = { x: to.x, y: to.y + Math.sign(to.y - from.y) * (HEIGHT / 2 + 3) };
    const ahead = { x: to.x + width / 2 + 6, y: to.y };
    const free = [
      ...(isShort ? [beside] : []),
      ...centres,
      ...(each.step === lastStep ? [ahead] : []),
    ]
      .map(
        ({ x, y }): BoxShape => ({
          kind: 'box',
          x: clamp(x, left + width / 2, right - width / 2),
          y: Math.max(y, top + HEIGHT / 2),
          width,
          height: HEIGHT,
          radius: HEIGHT / 2,
          style: 'filled',
          lines: [{ text, size: FONT.small }],
          colour,
          subject,
          tip,
        }),
      )
      .filter((candidate) => !marks.some((mark) => covers(candidate, mark)))
      .filter((candidate) => ![...placed.values()].some((other) => overlap(candidate, other)));
    const best =
      free.find(
        (candidate) =>
          !arrows.some((other) => covers(candidate, other.to) || covers(candidate, other.from)),
      ) ?? (isRecent && !isNarrow ? free[0] : undefined);
    if (best !== undefined) placed.set(key, best);
  }
  return [...placed.values()];
};
