import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { describeFigure } from '../../../figures/describe.ts';
import { type FigureLayout, layoutFigure } from '../../../figures/layout.ts';
import { Sections } from '../../../figures/Sections.tsx';
import { type FigureSize, INK, SOFT } from '../../../figures/shapes.ts';
import { FONT, textWidth } from '../../../figures/text.ts';
import type { Figure } from '../../../sim/protocol/figure.ts';
import { fileNameOf, saveFile } from '../../../ui/save-file.ts';
import { pngOf } from '../diagram/export/png.ts';
import { colourSampler } from '../diagram/palette.ts';
import { loadFontStyles } from './page-styles.ts';
import { type PictureFormat, pictureFontsOf } from './picture-font.ts';

/** An export has the proportions of a slide, whatever the size of the window. */
const SPACE = { width: 840, height: 440 } as const;
const MARGIN = 20;
const HEADER_HEIGHT = 52;

/** Replaces theme variables by RGB colours, which slide editors can read. */
const resolveColours = (svg: Element): void => {
  const theme = getComputedStyle(document.documentElement);
  const sample = colourSampler();
  for (const name of ['fill', 'stroke'])
    for (const element of svg.querySelectorAll(`[${name}*="var("]`)) {
      const colour = (element.getAttribute(name) ?? '').replace(
        /var\((.+?)\)/g,
        (_, variable: string) => theme.getPropertyValue(variable),
      );
      element.setAttribute(name, `rgb(${sample(colour).join(',')})`);
    }
};

/** Anything that can be laid out and described like a figure. */
export interface ExportablePicture<Layout = FigureLayout> {
  readonly title: string;
  readonly subtitle?: string | undefined;
  readonly description: readonly string[];
  /** Lays the picture out in the given space. Returns either shapes to draw or an element that is already drawn. */
  readonly layOut: (space: FigureSize) => Layout;
}

/** Downloads a picture as a self-contained image in the current theme, and returns the file's name. */
export const exportPicture = async (
  {
    description,
    layOut,
    subtitle,
    title,
  }: ExportablePicture<FigureLayout | (FigureSize & { readonly drawing: Element })>,
  format: PictureFormat,
): Promise<string> => {
  const layout = layOut(SPACE);
  // Embed the page's font for a PNG. Otherwise the text would be rasterised in a wider fallback font, and overflow its
  // boxes.
  const fontStyles = format === 'png' && (await loadFontStyles());
  const width = Math.ceil(
    Math.max(layout.width, textWidth(`${title}    ${subtitle ?? ''}`, FONT.large)) + 2 * MARGIN,
  );
  const height = Math.ceil(layout.height + HEADER_HEIGHT + MARGIN);
  const container = document.createElement('div');
  const root = createRoot(container);
  flushSync(() =>
    root.render(
      <svg
        width={width}
        height={height}
        viewBox={`0 0 ${width} ${height}`}
        fontFamily={pictureFontsOf(format)}
      >
        <title>{title}</title>
        <desc>{description.join('\n')}</desc>
        {fontStyles && <style>{fontStyles}</style>}
        <rect width={width} height={height} fill="var(--panel)" />
        <text x={MARGIN} y={MARGIN + FONT.small} fontSize={FONT.large} fontWeight={700} fill={INK}>
          {title}
        </text>
        <text
          x={width - MARGIN}
          y={MARGIN + FONT.small}
          fontSize={FONT.normal}
          textAnchor="end"
          fill={SOFT}
        >
          {subtitle}
        </text>
        <g transform={`translate(${MARGIN} ${HEADER_HEIGHT})`}>
          {'sections' in layout ? (
            <Sections layout={layout} />
          ) : (
            <g ref={(group) => group?.append(layout.drawing)} />
          )}
        </g>
      </svg>,
    ),
  );
  resolveColours(container);
  const svg = new XMLSerializer().serializeToString(container.firstChild ?? container);
  root.unmount();
  const fileName = `${fileNameOf(title)}.${format}`;
  saveFile(
    fileName,
    format === 'svg'
      ? new Blob([svg], { type: 'image/svg+xml' })
      : await pngOf({ svg, width, height }),
  );
  return fileName;
};

/** Downloads a figure under a title. */
export const exportFigure = (
  figure: Figure,
  title: string,
  format: PictureFormat,
): Promise<string> =>
  exportPicture(
    {
      title,
      subtitle: figure.subtitle,
      description: describeFigure(figure),
      layOut: (space) => layoutFigure(figure, space),
    },
    format,
  );
