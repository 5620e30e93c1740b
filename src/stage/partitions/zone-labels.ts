import { SMALL_FONT_SIZE } from '../labels/text-fit.ts';
import { boxAt, placeLabelInZone, squeezeLabelIntoZone } from '../layout/free-space.ts';
import type { Box, Segment, Size } from '../layout/geometry.ts';
import type { SideStatus } from '../stage-view.ts';
import { type PartitionZones, type ZoneOutline, zoneOutlinesOf } from './boundaries.ts';

/** The label that gives the status of one side of a partition, such as `2 of 5: unavailable`. */
export interface ZoneLabel {
  /** The font size. */
  readonly type: number;
  /** The lines, from top to bottom. */
  readonly lines: readonly string[];
  /** The full text, which the lines may shorten for lack of room. */
  readonly sentence: string;
  readonly box: Box;
  readonly isRightAligned: boolean;
}

/** The label font sizes in stage units. The largest that fits is used. */
const LABEL_TYPES = [18, 15] as const;
/** The width of a bold character, as a fraction of the font size. */
const CHARACTER_SHARE = 0.535;
/** The line height as a multiple of the font size. */
const LINE_HEIGHT = 1.35;
const MARGIN = 14;

/** Splits a sentence into two lines of similar length. */
const halved = (sentence: string): readonly string[] => {
  const words = sentence.split(' ');
  const splits = words
    .slice(1)
    .map((_, place) => [words.slice(0, place + 1).join(' '), words.slice(place + 1).join(' ')]);
  const longest = (lines: readonly string[]) => Math.max(...lines.map(({ length }) => length));
  return splits.reduce(
    (best, split) => (longest(split) < longest(best) ? split : best),
    [sentence],
  );
};

/** One way to lay out a label. */
interface Wording {
  readonly lines: readonly string[];
  readonly type: number;
}

/**
 * Lists the layouts of a label such as `2 of 5: unavailable` in these sizes, best first: on one
 * line, or with the count above the rest.
 */
const waysToSay = (sentence: string, types: readonly number[]): readonly Wording[] => {
  const [count = '', rest = ''] = sentence.split(': ');
  const ways = [[sentence], [`${count}:`, rest], halved(sentence)];
  return ways.flatMap((lines) => types.map((type) => ({ lines, type })));
};

const sizeOf = ({ lines, type }: Wording): Size => ({
  width: Math.max(...lines.map(({ length }) => length)) * type * CHARACTER_SHARE,
  height: lines.length * type * LINE_HEIGHT,
});

/** The obstacles for labels. Boxes are always avoided, and links where possible. */
interface InTheWay {
  readonly boxes: readonly Box[];
  readonly links: readonly Segment[];
  /**
   * Like `boxes`, but without the room reserved for longer roles and values. A label may use that room as a last
   * resort.
   */
  readonly tightBoxes?: readonly Box[];
}

/** The settings for one attempt at placing the labels. */
interface Attempt {
  readonly said: 'sentence' | 'brief';
  readonly types: readonly number[];
  /** Whether a label may cover links if there is no clear space. */
  readonly overLinks: boolean;
}

const isOnRight = ({ left, right }: Box, { width }: Size): boolean => left + right > width;

const labelsIn = (
  { said, types, overLinks }: Attempt,
  sideStatuses: readonly SideStatus[],
  grounds: PartitionZones | null,
  { boxes, links }: InTheWay,
  size: Size,
): readonly (ZoneLabel | null)[] => {
  const taken = [...boxes];
  return sideStatuses.map((sideStatus, place) => {
    if (grounds === null && sideStatus.able === true) return null;
    const outlines = zoneOutlinesOf(grounds, place, size);
    const ways = waysToSay(sideStatus[said], types);
    for (const clearOf of overLinks ? [links, []] : [links]) {
      for (const { lines, type } of ways) {
        const words = sizeOf({ lines, type });
        const corner = placeLabelInZone(outlines, words, taken, size, MARGIN, clearOf);
        if (corner === null) continue;
        const box = boxAt(corner, words);
        taken.push(box);
        return {
          type,
          lines,
          box,
          sentence: sideStatus.sentence,
          isRightAligned: isOnRight(box, size),
        };
      }
    }
    return null;
  });
};

/** Fits a small label into a crowded zone. If nothing else fits, it gives only the number of servers. */
const squeezeLabel = (
  { brief, sentence }: SideStatus,
  outlines: readonly ZoneOutline[],
  obstacles: readonly Box[],
  size: Size,
): ZoneLabel | null => {
  const count = { lines: brief.split(': ', 1), type: SMALL_FONT_SIZE };
  const wordings = [...waysToSay(brief, [SMALL_FONT_SIZE]), count];
  for (const cornersInside of [4, 2])
    for (const wording of wordings) {
      const words = sizeOf(wording);
      const corner = squeezeLabelIntoZone(outlines, words, obstacles, size, cornersInside);
      if (corner === null) continue;
      const box = boxAt(corner, words);
      return { ...wording, sentence, box, isRightAligned: isOnRight(box, size) };
    }
  return null;
};

/** The attempts in order: from full sentences to short labels that may cover links, and from large fonts to small. */
const ATTEMPTS: readonly Attempt[] = [
  { said: 'sentence', types: LABEL_TYPES, overLinks: false },
  { said: 'sentence', types: LABEL_TYPES.slice(-1), overLinks: false },
  { said: 'brief', types: LABEL_TYPES, overLinks: false },
  { said: 'brief', types: LABEL_TYPES.slice(-1), overLinks: true },
];

/**
 * Places each side's availability label clear of nodes and links, all in one size. A label is null if
 * it does not fit or the cluster is healthy.
 */
export const placeZoneLabels = (
  sideStatuses: readonly SideStatus[],
  grounds: PartitionZones | null,
  inTheWay: InTheWay,
  size: Size,
): readonly (ZoneLabel | null)[] => {
  // Place no labels while a partition's zones are still unknown, because a label could land in the wrong zone.
  if (grounds === null && sideStatuses.length > 1) return sideStatuses.map(() => null);
  let labels: readonly (ZoneLabel | null)[] = [];
  for (const attempt of ATTEMPTS) {
    labels = labelsIn(attempt, sideStatuses, grounds, inTheWay, size);
    const isWhole = labels.every(
      (label, place) => label !== null || (grounds === null && sideStatuses[place]?.able === true),
    );
    const types = new Set(labels.flatMap((label) => label?.type ?? []));
    if (isWhole && types.size <= 1) return labels;
  }
  const taken = [
    ...(inTheWay.tightBoxes ?? inTheWay.boxes),
    ...labels.flatMap((label) => label?.box ?? []),
  ];
  return sideStatuses.map((sideStatus, place) => {
    const label =
      labels[place] ?? squeezeLabel(sideStatus, zoneOutlinesOf(grounds, place, size), taken, size);
    if (label !== null) taken.push(label.box);
    return label;
  });
};
