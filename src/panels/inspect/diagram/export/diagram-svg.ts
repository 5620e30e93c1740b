import { escapeHtml } from '../../../../course/export/escape-html.ts';
import { type EventFlag, placeFlags } from '../flags.ts';
import { labelledLanes } from '../lanes.ts';
import { densityGrid, laneBackgroundLines, lifelineLines, messageShapes } from '../shapes.ts';
import { axisTicks } from '../ticks.ts';
import { drawLegend, extendsPastCurrentTime } from './legend.ts';
import {
  type DiagramPicture,
  isDensityPlot,
  type PictureColours,
  textWidth,
  timeToXMapperOf,
} from './picture.ts';
import {
  formatSvgLength,
  messageEndMarkElement,
  strokedLine,
  svgElement,
  svgLine,
  textElement,
  translateGroup,
} from './svg.ts';

const NAMES = 56;
const MARGIN = 16;
const TITLE_HEIGHT = 34;
const TITLE_SIZE = 16;
const FLAGS_HEIGHT = 30;
const AXIS_HEIGHT = 28;

/** Clients' lifelines are dimmed, because only their messages carry information. */
const CLIENT_OPACITY = 0.5;
const DENSITY_COLUMN = 4;

const density = (picture: DiagramPicture): readonly string[] => {
  const { width, lanes, colours } = picture;
  const { columns, forEachCell, top } = densityGrid(picture, DENSITY_COLUMN);
  const cells: string[] = [];
  forEachCell((column, row, epoch, opacity) =>
    cells.push(
      svgElement('rect', {
        x: (column * width) / columns,
        y: top + row * lanes.gap,
        width: width / columns,
        height: lanes.gap,
        fill: colours.epoch(epoch),
        'fill-opacity': opacity,
      }),
    ),
  );
  return cells;
};

/** Returns the elements of the messages and lifelines, in drawing order. */
const shapes = (picture: DiagramPicture): readonly string[] => {
  const { window, untilMicros } = picture;
  const lifelines = [
    ...laneBackgroundLines(picture),
    ...lifelineLines(picture, window.startMicros, untilMicros, CLIENT_OPACITY),
  ].map(strokedLine);
  if (isDensityPlot(picture)) return [...density(picture), ...lifelines];
  const { lines, marks } = messageShapes(picture);
  return [...lines.map(strokedLine), ...lifelines, ...marks.map(messageEndMarkElement)];
};

const flagColour = ({ tone, epoch, isMild }: EventFlag, colours: PictureColours): string => {
  if (isMild) return colours.caution;
  switch (tone) {
    case 'harm':
    case 'broken':
      return colours.bad;
    case 'repair':
      return colours.good;
    case 'other':
      return colours.soft;
    case 'elected':
    case 'moment':
      return colours.epoch(epoch);
  }
};

const flagMarks = (picture: DiagramPicture): string => {
  const { width, lanes, flags, colours } = picture;
  const widthOf = (label: string) => textWidth(label) + 16;
  const placed = placeFlags(flags, timeToXMapperOf(picture), widthOf, 1, width - 1);
  return placed
    .map(({ flag, x, labelX, labelled }) => {
      const colour = flagColour(flag, colours);
      const isBroken = flag.tone === 'broken';
      const staff = svgLine(x, FLAGS_HEIGHT - 4, x, FLAGS_HEIGHT + lanes.height, {
        stroke: colour,
        ...(isBroken ? { 'stroke-width': 2 } : { 'stroke-dasharray': '3 3' }),
        'stroke-opacity': 0.7,
      });
      if (!labelled) return staff + svgElement('circle', { cx: x, cy: 14, r: 4, fill: colour });
      const labelWidth = widthOf(flag.label);
      return (
        staff +
        svgElement('rect', {
          x: labelX - labelWidth / 2,
          y: 4,
          width: labelWidth,
          height: 20,
          rx: isBroken ? 3 : 10,
          fill: colours.panel,
          stroke: colour,
        }) +
        textElement(flag.label, { x: labelX, y: 18, fill: colours.ink, 'text-anchor': 'middle' })
      );
    })
    .join('\n');
};

const axis = (picture: DiagramPicture): string => {
  const { window, width, lanes, colours } = picture;
  const toX = timeToXMapperOf(picture);
  return axisTicks(window, width, 84)
    .map(({ atMicros, label }) => {
      const x = toX(atMicros);
      if (x < 0 || x > width) return '';
      const tick = svgLine(x, lanes.height, x, lanes.height + (label === null ? 2 : 4), {
        stroke: colours.track,
      });
      // A label that would be cut off at the picture's border is left out.
      if (label === null || x + textWidth(label) / 2 > width + MARGIN) return tick;
      const y = lanes.height + 18;
      return tick + textElement(label, { x, y, fill: colours.soft, 'text-anchor': 'middle' });
    })
    .join('');
};

/** Draws the playhead and dims the future. Empty if nothing later is known. */
const nowLine = (picture: DiagramPicture): string => {
  if (!extendsPastCurrentTime(picture)) return '';
  const { width, lanes, colours, nowMicros } = picture;
  const x = timeToXMapperOf(picture)(nowMicros);
  return [
    svgElement('rect', {
      x,
      y: 0,
      width: width - x,
      height: lanes.height,
      fill: colours.panel,
      'fill-opacity': 0.62,
    }),
    svgLine(x, -6, x, lanes.height, { stroke: colours.ink, 'stroke-width': 2 }),
  ].join('');
};

/** Truncates the title to the image's width. */
const titleWithin = (title: string, width: number): string => {
  const room = Math.floor(width / textWidth('n', TITLE_SIZE, true));
  const letters = [...title];
  return letters.length <= room
    ? title
    : `${letters
        .slice(0, room - 1)
        .join('')
        .trimEnd()}…`;
};

/** A document and its size in pixels. */
export interface SvgDrawing {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
}

/** Renders a time range as an SVG document with title, axis and legend. */
export const renderDiagramSvg = (picture: DiagramPicture): SvgDrawing => {
  const { title, lanes, colours } = picture;
  const explained = drawLegend(picture);
  const plotHeight = FLAGS_HEIGHT + lanes.height;
  const width = Math.round(NAMES + picture.width + 2 * MARGIN);
  const height = Math.round(
    TITLE_HEIGHT + plotHeight + AXIS_HEIGHT + 8 + explained.height + MARGIN,
  );
  const laneNames = labelledLanes(lanes)
    .map((id) =>
      textElement(id, {
        x: NAMES - 10,
        y: (lanes.yOf(id) ?? 0) + 4,
        fill: colours.ink,
        'text-anchor': 'end',
        'font-weight': '600',
      }),
    )
    .join('');
  const left = MARGIN + NAMES;
  const plot = [...shapes(picture), nowLine(picture) + (picture.overlay ?? '')].join('\n');
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="'Atkinson Hyperlegible Next', system-ui, sans-serif" font-size="12" role="img">`,
    svgElement('title', {}, escapeHtml(title)),
    `<defs><clipPath id="plot"><rect x="0" y="0" width="${formatSvgLength(picture.width)}" height="${formatSvgLength(plotHeight)}"/></clipPath></defs>`,
    svgElement('rect', { width, height, fill: colours.panel }),
    textElement(titleWithin(title, width - 2 * MARGIN), {
      x: MARGIN,
      y: 24,
      fill: colours.ink,
      'font-size': TITLE_SIZE,
      'font-weight': '600',
    }),
    translateGroup(MARGIN, TITLE_HEIGHT + FLAGS_HEIGHT, laneNames),
    translateGroup(
      left,
      TITLE_HEIGHT,
      `${translateGroup(0, FLAGS_HEIGHT, plot)}\n${flagMarks(picture)}`,
      {
        'clip-path': 'url(#plot)',
      },
    ),
    translateGroup(left, TITLE_HEIGHT + FLAGS_HEIGHT, axis(picture)),
    translateGroup(left, TITLE_HEIGHT + plotHeight + AXIS_HEIGHT + 8, explained.svg),
    '</svg>',
    '',
  ].join('\n');
  return { svg, width, height };
};
