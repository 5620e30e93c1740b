import { escapeHtml } from '../../../../course/export/escape-html.ts';
import type { MessageEndMark, StrokedLine, StrokeStyle } from '../shapes.ts';

/** The attributes of an element; numbers are rounded to hundredths. */
export type SvgAttributes = Readonly<Record<string, string | number>>;

/** Formats a length, rounded to hundredths of a pixel. */
export const formatSvgLength = (value: number): string => String(Math.round(value * 100) / 100);

const attributes = (all: SvgAttributes): string =>
  Object.entries(all)
    .map(
      ([name, value]) =>
        ` ${name}="${typeof value === 'number' ? formatSvgLength(value) : escapeHtml(value)}"`,
    )
    .join('');

/** Returns an element. `content` must already be markup. */
export const svgElement = (name: string, all: SvgAttributes, content = ''): string =>
  content === ''
    ? `<${name}${attributes(all)}/>`
    : `<${name}${attributes(all)}>${content}</${name}>`;

/** Returns a text element. */
export const textElement = (text: string, all: SvgAttributes): string =>
  svgElement('text', all, escapeHtml(text));

/** A straight line. */
export const svgLine = (
  x1: number,
  y1: number,
  x2: number,
  y2: number,
  more: SvgAttributes,
): string => svgElement('line', { x1, y1, x2, y2, ...more });

const strokeAttributes = ({ colour, dashes, opacity = 1, width }: StrokeStyle): SvgAttributes => ({
  stroke: colour,
  'stroke-width': width,
  ...(opacity < 1 && { 'stroke-opacity': opacity }),
  ...(dashes && { 'stroke-dasharray': dashes.join(' ') }),
});

/** Returns the element of one of the diagram's lines. */
export const strokedLine = ({ stroke, x1, x2, y1, y2 }: StrokedLine): string =>
  svgLine(x1, y1, x2, y2, strokeAttributes(stroke));

/** Returns the element of a cross or ring. */
export const messageEndMarkElement = ({ path, stroke }: MessageEndMark): string =>
  svgElement('path', { d: path, ...strokeAttributes(stroke), fill: 'none' });

/** Wraps elements in a translated group. */
export const translateGroup = (
  x: number,
  y: number,
  content: string,
  more: SvgAttributes = {},
): string =>
  svgElement(
    'g',
    { transform: `translate(${formatSvgLength(x)} ${formatSvgLength(y)})`, ...more },
    content,
  );
