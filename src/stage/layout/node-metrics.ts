import { clamp } from '../../sim/data/arithmetic.ts';
import type { Box, Point, Size } from './geometry.ts';

/**
 * How much of a server is drawn. From most to least: its chips (stored values) with a note (`full`), chips without a
 * note (`compact`, `small`), chips without the role (`marked`), only the name (`tiny`), and a plain disc (`dot`).
 */
export type NodeDetailLevel = 'full' | 'compact' | 'small' | 'marked' | 'tiny' | 'dot';

/** The dimensions of a node in stage units. `box` is relative to its centre. */
export interface NodeMetrics {
  readonly detail: NodeDetailLevel;
  /** The outer radius of the ring. */
  readonly radius: number;
  readonly box: Box;
}

/** The width reserved for a server's row of chips. A longer row uses the free space beside it. */
const VALUE_PIXELS = 128;

/** Room for `x=3 y=4` below a small disc. */
export const MIN_VALUE_TEXT_PIXELS = 98;

/** Discs with a smaller radius than this reserve a narrower row of chips below them. */
const MIN_RADIUS_FOR_VALUE = 24;
const TWO_CHIPS_PIXELS = 76;
const ONE_CHIP_PIXELS = 55;

/** The minimum gap between nodes. */
export const MIN_NODE_GAP = 6;

const around = (radius: number, above: number, below: number, half: number): Box => ({
  left: -half,
  right: half,
  top: -radius - above,
  bottom: radius + below,
});

/** Returns a node's dimensions for a level of detail and a radius. */
export const nodeMetrics = (detail: NodeDetailLevel, radius: number): NodeMetrics => {
  const widest = Math.max(radius + 9, VALUE_PIXELS / 2);
  switch (detail) {
    case 'full':
      return { detail, radius, box: around(radius, 27, 55, widest) };
    case 'compact':
      return { detail, radius, box: around(radius, 26, 34, widest) };
    case 'small': {
      const narrow = radius < 20 ? ONE_CHIP_PIXELS : TWO_CHIPS_PIXELS;
      const below = radius < MIN_RADIUS_FOR_VALUE ? narrow : MIN_VALUE_TEXT_PIXELS;
      const half = Math.max(radius + 7, below / 2);
      return { detail, radius, box: around(radius, 24, 30, half) };
    }
    case 'marked':
      return { detail, radius, box: around(radius, 4, 26, Math.max(radius + 4, 24)) };
    case 'tiny':
      return { detail, radius, box: around(radius, 4, 4, radius + 4) };
    case 'dot':
      return { detail, radius, box: around(radius, 4, 4, radius + 4) };
  }
};

/** Returns the bounding box of a node and its labels. */
export const nodeBox = (metrics: NodeMetrics, point: Point): Box => ({
  left: point.x + metrics.box.left,
  right: point.x + metrics.box.right,
  top: point.y + metrics.box.top,
  bottom: point.y + metrics.box.bottom,
});

/** Returns separate boxes for the disc and for the log below it, which fit more tightly than `nodeBox`. */
export const nodePartBoxes = (
  metrics: NodeMetrics,
  point: Point,
): readonly [disc: Box, log: Box] => {
  const half = metrics.radius + 9;
  const whole = nodeBox(metrics, point);
  const waist = point.y + metrics.radius + 9;
  return [
    { left: point.x - half, right: point.x + half, top: whole.top, bottom: waist },
    { ...whole, top: waist },
  ];
};

/** Returns the range of disc radii for a level of detail. */
export const radiusRange = (
  detail: NodeDetailLevel,
  size: Size,
): readonly [largest: number, smallest: number] => {
  switch (detail) {
    case 'full':
      return [clamp(Math.round(size.height * 0.1), 32, 38), 32];
    case 'compact':
      return [34, 24];
    case 'small':
      return [26, 16];
    case 'marked':
    case 'tiny':
      return [20, 15];
    case 'dot':
      return [14, 4];
  }
};

/** The levels of detail, most detailed first. */
export const NODE_DETAIL_LEVELS: readonly NodeDetailLevel[] = [
  'full',
  'compact',
  'small',
  'marked',
  'tiny',
  'dot',
];

/** Returns the less detailed of two metrics. */
export const lessDetailedMetricsOf = (one: NodeMetrics, other: NodeMetrics): NodeMetrics => {
  const less = NODE_DETAIL_LEVELS.indexOf(one.detail) - NODE_DETAIL_LEVELS.indexOf(other.detail);
  if (less !== 0) return less > 0 ? one : other;
  return one.radius < other.radius ? one : other;
};

/** Estimates the epoch label's width in pixels. Proportional characters vary by a factor of two. */
const widthOf = (words: string): number =>
  [...words].reduce(
    (width, letter) => width + (/[ filrt]/.test(letter) ? 5 : /[mw]/.test(letter) ? 11 : 7.8),
    0,
  );

/** The part of the ring that labels must not touch. */
const RING_PIXELS = 3;

/** A word for an epoch (such as "term") with more letters than this fits no disc, so it is abbreviated. */
const MAX_WORD_LENGTH = 10;

/** An epoch's label may be this much longer than its room, and is then condensed. */
const MAX_EPOCH_CONDENSING = 1.3;

/** Fits `term 12`, `config 2` or else `t12` into a disc, `y` pixels below its centre. `length` is set if it must be condensed. */
export const fitEpochLabel = (
  word: string,
  epoch: number,
  radius: number,
  y: number,
): { readonly text: string; readonly length: number | undefined } => {
  const names = word.length > MAX_WORD_LENGTH ? [word.slice(0, 6), word.slice(0, 4)] : [word];
  // Abbreviate with `#` instead of `c` or `n`, because `c2` and `n2` would read as the names of nodes.
  const initial = word.charAt(0).replace(/[cn]/, '#');
  const inner = radius - RING_PIXELS;
  const chord = inner > y ? 2 * Math.sqrt(inner * inner - y * y) : 0;
  const text =
    names
      .map((name) => `${name} ${epoch}`)
      .find((each) => widthOf(each) <= chord * MAX_EPOCH_CONDENSING) ?? `${initial}${epoch}`;
  return { text, length: widthOf(text) > chord ? Math.floor(chord) : undefined };
};
