import { escapeHtml } from '../../../../course/export/escape-html.ts';
import type { SvgElementData } from '../annotations/marks.ts';
import { svgElement } from './svg.ts';

/** Renders marks as SVG markup. `resolve` returns the colour of a CSS custom property. */
export const marksToSvg = (
  marks: readonly SvgElementData[],
  resolve: (property: string) => string,
): string =>
  marks
    .map(({ tag, attributes, text = '' }) => {
      const entries = Object.entries(attributes).map(([name, value]) => [
        name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
        typeof value === 'number'
          ? value
          : value.replace(/^var\((.+)\)$/, (_, property: string) => resolve(property)),
      ]);
      return svgElement(tag, Object.fromEntries(entries), escapeHtml(text));
    })
    .join('\n');
