import { svgElement, textElement } from '../../inspect/diagram/export/svg.ts';
import { type ChartSpec, drawSweepChart } from './draw.ts';

/** The dimensions of an exported chart and its title, in pixels. */
const WIDTH = 900;
const TITLE_HEIGHT = 44;
const MARGIN = 20;

/** Replaces custom properties with their light-theme values, for slides and print. */
const inLight = (markup: string): string => {
  const { dataset } = document.documentElement;
  const { theme } = dataset;
  dataset['theme'] = 'light';
  const style = getComputedStyle(document.documentElement);
  const resolved = markup.replace(/var\((--[\w-]+)\)/g, (_, name: string) =>
    style.getPropertyValue(name).trim().replaceAll('"', "'"),
  );
  if (theme === undefined) delete dataset['theme'];
  else dataset['theme'] = theme;
  return resolved;
};

/** Returns the chart and its title as a standalone SVG file. */
export const chartFile = (part: ChartSpec): Blob => {
  const { title } = part.result.sweep;
  const picture = drawSweepChart(part, WIDTH);
  const height = Number(picture.getAttribute('height'));
  picture.setAttribute('y', String(TITLE_HEIGHT));
  picture.setAttribute('x', String(MARGIN));
  const drawn = new XMLSerializer().serializeToString(picture);
  const whole = svgElement(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      width: WIDTH + 2 * MARGIN,
      height: height + TITLE_HEIGHT + MARGIN,
      'font-family': 'var(--words)',
    },
    svgElement('rect', { width: '100%', height: '100%', fill: 'var(--panel)' }) +
      textElement(title, {
        x: MARGIN,
        y: 30,
        fill: 'var(--ink)',
        'font-size': 18,
        'font-weight': 700,
      }) +
      drawn,
  );
  return new Blob([inLight(whole)], { type: 'image/svg+xml' });
};
