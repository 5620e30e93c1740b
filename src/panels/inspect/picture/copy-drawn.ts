import { colourSampler } from '../diagram/palette.ts';
import { type PictureFormat, pictureFontsOf } from './picture-font.ts';

/*
 * A saved SVG file is opened by programs that support less of SVG than a browser does. Tests with librsvg 2.54 and
 * LibreOffice 7.4 showed that the copy must avoid `paint-order`, `textLength`, `pathLength` and font weights such as
 * 680.
 */

/** The styles that are written only where a child differs from its parent. */
const STYLES = [
  'fill-rule',
  'stroke-width',
  'stroke-dasharray',
  'stroke-dashoffset',
  'stroke-linecap',
  'stroke-linejoin',
  'font-size',
  'font-style',
  'font-weight',
  'text-anchor',
  'visibility',
];

const PAGE_ATTRIBUTE =
  /^(?:class|style|role|tabindex|color|transform-origin|textLength|lengthAdjust|pathLength|aria-.*|data-.*)$/;

/**
 * Matches the buttons on a client's card, which are left out of the picture. The card's waiting time is a button too,
 * but is kept.
 */
const CARD_BUTTON = '[data-tool]:not([data-tool$=" wait"])';

const LIGHTEST_BOLD = 600;

interface Copier {
  readonly format: PictureFormat;
  readonly sample: ReturnType<typeof colourSampler>;
  readonly canvas: CanvasRenderingContext2D | null;
}

const readStyle = (style: CSSStyleDeclaration, name: string, { format }: Copier): string => {
  const value = style.getPropertyValue(name);
  if (name !== 'font-weight' || format === 'png') return value;
  return Number(value) >= LIGHTEST_BOLD ? 'bold' : 'normal';
};

/** Writes a fill or stroke as RGB and an opacity, which slide editors can read. */
const copyPaint = (copy: Element, style: CSSStyleDeclaration, name: string, { sample }: Copier) => {
  const paint = style.getPropertyValue(name);
  const [, colour, alpha = '1'] =
    /^(rgba\(.*),([^,]*)\)$/.exec(paint) ?? /^(.*)\/(.*)\)$/.exec(paint) ?? [];
  const isColour = paint !== 'none' && !paint.startsWith('url(');
  copy.setAttribute(name, isColour ? `rgb(${sample(colour ? `${colour})` : paint)})` : paint);
  if (isColour)
    copy.setAttribute(
      `${name}-opacity`,
      `${Number(alpha) * Number(style.getPropertyValue(`${name}-opacity`))}`,
    );
};

/** Returns the width of an element's text in the file's font. */
const measureText = (element: Element, copier: Copier): number => {
  const { canvas, format } = copier;
  const style = getComputedStyle(element);
  const font = `${style.fontStyle} ${readStyle(style, 'font-weight', copier)} ${style.fontSize} ${pictureFontsOf(format)}`;
  let width = 0;
  for (const child of element.childNodes) {
    if (child instanceof Element) width += measureText(child, copier);
    else if (canvas) {
      canvas.font = font;
      width += canvas.measureText(child.textContent ?? '').width;
    }
  }
  return width;
};

/** For each `text-anchor`, the fraction of a line of text that lies to the left of its `x`. */
const ANCHOR_SHARES: Readonly<Record<string, number>> = { middle: 0.5, end: 1 };

/**
 * Squeezes a line of text horizontally if it would be wider in the file's font than on screen, and so would overflow
 * its box.
 */
const fitLine = (copy: Element, source: SVGTextElement, copier: Copier): void => {
  if (source.querySelector('[x], [dy]')) return;
  const room = Number(source.getAttribute('textLength') ?? source.getComputedTextLength());
  const scale = room / measureText(source, copier);
  if (!(scale < 0.99)) return;
  // Anchor the text at its start, because librsvg and LibreOffice both misplace a scaled line that is centred.
  const before = room * (ANCHOR_SHARES[getComputedStyle(source).textAnchor] ?? 0);
  const start = Number(source.getAttribute('x')) - before;
  const narrowing = `translate(${start.toFixed(1)}) scale(${scale.toFixed(3)} 1)`;
  copy.removeAttribute('x');
  copy.setAttribute('text-anchor', 'start');
  copy.setAttribute('transform', `${copy.getAttribute('transform') ?? ''} ${narrowing}`.trim());
};

/**
 * Replaces a leading or trailing space with a non-breaking one. LibreOffice drops an ordinary space beside a `tspan`,
 * which would give `saved in21 ms`.
 */
const keepOuterSpaces = (text: string): string => text.replace(/^ | $/g, '\u00a0');

/**
 * Writes an element's actual on-screen transform as a matrix. Copying the attribute would not do, because style sheets
 * and animations also move elements, each about its own origin.
 */
const copyTransform = (copy: Element, source: Element): void => {
  const [outer, inner] = [source.parentElement, source].map((each) =>
    each instanceof SVGGraphicsElement ? each.getScreenCTM() : null,
  );
  if (!outer || !inner) return;
  const { a, b, c, d, e, f } = DOMMatrix.fromMatrix(outer).inverse().multiply(inner);
  const numbers = [a, b, c, d, e, f].map((each) => Number(each.toFixed(3))).join(' ');
  if (numbers !== '1 0 0 1 0 0') copy.setAttribute('transform', `matrix(${numbers})`);
};

/**
 * Converts dash lengths from `pathLength` units to pixels. For example, on a timer's ring that is 200 pixels long with
 * `pathLength="4"`, a dash of 1 becomes 50 pixels.
 */
const scaleDashes = (copy: Element, source: Element, style: CSSStyleDeclaration): void => {
  if (!(source instanceof SVGGeometryElement) || !source.hasAttribute('pathLength')) return;
  const unitPixels = source.getTotalLength() / source.pathLength.baseVal;
  const dashes = style.strokeDasharray.split(',').map((each) => Number.parseFloat(each));
  copy.setAttribute(
    'stroke-dasharray',
    dashes.map((each) => (each * unitPixels).toFixed(1)).join(' '),
  );
};

/**
 * Splits a text with a halo (an outline behind its letters) into two elements, first the halo and then the letters.
 * Without `paint-order`, a single element's stroke would cover its letters.
 */
const splitHalo = (text: Element): readonly Element[] => {
  const halo = document.importNode(text, true);
  for (const each of [halo, ...halo.children]) each.setAttribute('fill', 'none');
  for (const each of [text, ...text.children]) each.setAttribute('stroke', 'none');
  return [halo, text];
};

const copyElement = (
  source: Element,
  parentStyle: CSSStyleDeclaration | null,
  copier: Copier,
): readonly Element[] => {
  const style = getComputedStyle(source);
  if (style.display === 'none' || style.opacity === '0' || source.matches(CARD_BUTTON)) return [];
  const copy = document.createElementNS(source.namespaceURI, source.localName);
  for (const { name, value } of source.attributes)
    if (!PAGE_ATTRIBUTE.test(name) && !STYLES.includes(name)) copy.setAttribute(name, value);
  for (const name of STYLES) {
    const value = readStyle(style, name, copier);
    if (parentStyle === null || value !== readStyle(parentStyle, name, copier))
      copy.setAttribute(name, value);
  }
  if (source.localName !== 'g' || copy.hasAttribute('fill') || copy.hasAttribute('stroke'))
    for (const name of ['fill', 'stroke']) copyPaint(copy, style, name, copier);
  if (style.opacity !== '1') copy.setAttribute('opacity', style.opacity);
  if (style.textDecorationLine !== 'none')
    copy.setAttribute('text-decoration', style.textDecorationLine);
  copyTransform(copy, source);
  if (source instanceof SVGTextElement) fitLine(copy, source, copier);
  scaleDashes(copy, source, style);
  for (const child of source.childNodes)
    copy.append(
      ...(child instanceof Element
        ? copyElement(child, style, copier)
        : [keepOuterSpaces(child.textContent ?? '')]),
    );
  const hasHalo = style.paintOrder.startsWith('stroke') && style.stroke !== 'none';
  return source instanceof SVGTextElement && hasHalo ? splitHalo(copy) : [copy];
};

/** Copies what is visible of a drawing, without its buttons and with its computed style as attributes. */
export const cloneVisibleDrawing = (
  source: Element,
  format: PictureFormat,
): Element | undefined => {
  const canvas = document.createElement('canvas').getContext('2d');
  return copyElement(source, null, { format, canvas, sample: colourSampler() })[0];
};
