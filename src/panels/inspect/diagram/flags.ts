import type { Written } from '../../../sim/clients/operation.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';
import { textBefore } from '../../../text/prose.ts';

/** A flag's category, which determines its colour. */
export type FlagTone = 'harm' | 'repair' | 'other' | 'elected' | 'moment' | 'broken';

/** A marker above the lifelines at a key event. */
export interface EventFlag {
  readonly event: number;
  readonly atMicros: number;
  readonly tone: FlagTone;
  /** True for a minor violation, which is drawn in amber instead of red. */
  readonly isMild?: boolean;
  readonly epoch: number | null;
  /** A short label. */
  readonly label: string;
  /** The whole sentence. */
  readonly sentence: string;
  /** For an intervention, its script entries. */
  readonly entries: readonly ScriptEntry[];
}

/** A positioned flag. `labelX` is the centre of its label, if the label fits. */
export interface PlacedFlag {
  readonly flag: EventFlag;
  readonly x: number;
  readonly labelX: number;
  readonly labelled: boolean;
  /** The flags merged into this one for lack of room, in time order. */
  readonly hidden: readonly EventFlag[];
}

const importance: Readonly<Record<FlagTone, number>> = {
  broken: 0,
  harm: 1,
  elected: 2,
  repair: 3,
  moment: 4,
  other: 5,
};

const MARK_WIDTH = 12;
const GAP_BETWEEN = 4;

/**
 * Labels as many flags as fit between `leftEdge` and `rightEdge`, by priority and then time. The rest
 * become small markers, and overlapping markers merge. `widthOf` measures a padded label in pixels.
 */
export const placeFlags = (
  flags: readonly EventFlag[],
  xOf: (micros: number) => number,
  widthOf: (label: string) => number,
  leftEdge = Number.NEGATIVE_INFINITY,
  rightEdge = Number.POSITIVE_INFINITY,
): readonly PlacedFlag[] => {
  const byWeight = flags
    .map((flag) => ({ flag, x: xOf(flag.atMicros) }))
    .sort(
      (one, other) => importance[one.flag.tone] - importance[other.flag.tone] || one.x - other.x,
    );
  const labels: Taken[] = [];
  const without: typeof byWeight = [];
  for (const { flag, x } of byWeight) {
    const width = widthOf(flag.label);
    const labelX = Math.max(Math.min(x, rightEdge - width / 2), leftEdge + width / 2);
    const extent = around(labelX, width);
    if (labels.some((taken) => overlap(taken, extent))) without.push({ flag, x });
    else {
      labels.push({ ...extent, flag, x, labelX, labelled: true, hidden: [] });
    }
  }
  const marks: Taken[] = [];
  for (const { flag, x } of without) {
    const extent = around(x, MARK_WIDTH);
    const inTheWay = [...marks, ...labels].find((taken) => overlap(taken, extent));
    if (inTheWay !== undefined) inTheWay.hidden.push(flag);
    else marks.push({ ...extent, flag, x, labelX: x, labelled: false, hidden: [] });
  }
  return [...labels, ...marks]
    .map(({ flag, x, labelX, labelled, hidden }) => ({
      flag,
      x,
      labelX,
      labelled,
      hidden: hidden.sort((one, other) => one.event - other.event),
    }))
    .sort((one, other) => one.x - other.x || one.flag.event - other.flag.event);
};

const MAX_HIDDEN_DESCRIBED = 4;

/** Lists the labels of merged flags: `put x=7 and 3 more`. Empty if there are none. */
export const mergedFlagsText = (hidden: readonly EventFlag[]): string => {
  const told = hidden.slice(0, MAX_HIDDEN_DESCRIBED).map(({ label }) => label);
  const more = hidden.length - told.length;
  return `${told.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
};

interface Extent {
  readonly left: number;
  readonly right: number;
}

/** A positioned flag and its extent. */
interface Taken extends PlacedFlag, Extent {
  readonly hidden: EventFlag[];
}

const around = (x: number, width: number): Extent => ({
  left: x - width / 2,
  right: x + width / 2,
});

const overlap = (one: Extent, other: Extent): boolean =>
  one.left < other.right + GAP_BETWEEN && other.left < one.right + GAP_BETWEEN;

const LONGEST_LABEL = 32;

/** Shortens an event's narration to its first clause. */
export const shortEventLabel = (
  node: NodeId | null,
  sentence: string,
  writes: readonly Written[] = [],
): string => {
  const short = textBefore(sentence, writes, /,|:|;| with | and | because | from /u);
  const words = `${node === null ? '' : `${node} `}${short}`.trim();
  if (words.length <= LONGEST_LABEL) return words;
  return `${words.slice(0, words.lastIndexOf(' ', LONGEST_LABEL))} …`;
};
