import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { layoutFigure } from '../../../../figures/layout.ts';
import { Sections } from '../../../../figures/Sections.tsx';
import { figureInput } from '../../../../kit/figures/input.ts';
import type { SideViewTab } from '../../../../session/state.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { chooseSideView } from '../../../inspect/figure/choose-figure.ts';
import { FigureTextAlternative } from '../../../inspect/figure/FigureTextAlternative.tsx';

/** Draws the figure that opens beside a run, at the run's present moment, with its text alternative. */
export const renderStaticFigure = async (
  run: Run,
  tab: SideViewTab = 'figure',
): Promise<ReactNode> => {
  const { figures } = (await run.protocol.loadFigure?.()) ?? {};
  const figure = chooseSideView(figures, figureInput(run), tab, false).draw();
  if (figure === null) throw new Error(`${run.protocol.title} has no figure to draw.`);
  const layout = layoutFigure(figure, { width: 720, height: 320 });
  const [width, height] = [Math.ceil(layout.width), Math.ceil(layout.height)];
  return (
    <>
      <svg
        role="img"
        aria-label={figure.title}
        width={width}
        height={height}
        viewBox={`0 0 ${width} ${height}`}
      >
        <Sections layout={layout} />
      </svg>
      <FigureTextAlternative figure={figure} />
    </>
  );
};

/** Formats stills as HTML, one to a line. Long decimals differ between platforms, so they are cut. */
export const formatStaticFiguresAsHtml = (stills: readonly ReactNode[]): string =>
  stills
    .map((still) => renderToStaticMarkup(still).replaceAll('\n', '&#10;'))
    .map((line) => `${line.replace(/(\.\d\d)\d{4,}/g, '$1')}\n`)
    .join('');
