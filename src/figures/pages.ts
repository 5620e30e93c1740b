import type { Diagram, Figure } from '../sim/protocol/figure.ts';
import { countCellLinesInHall, countShortenedInHall, fitsInHall, PRESENTED_SCALE } from './fit.ts';
import { orientGrid } from './grid.ts';
import { layoutFigure } from './layout.ts';
import type { FigureSize } from './shapes.ts';

/** The height of the row that turns the pages, in CSS pixels. */
export const PAGER_PIXELS = 28;

/** Divides items into the longest consecutive runs that fit. Every run has at least one item. */
const pack = <Item>(
  items: readonly Item[],
  fits: (run: readonly Item[]) => boolean,
): readonly (readonly Item[])[] => {
  const runs: (readonly Item[])[] = [];
  for (const item of items) {
    const longer = [...(runs.at(-1) ?? []), item];
    if (runs.length > 0 && fits(longer)) runs[runs.length - 1] = longer;
    else runs.push([item]);
  }
  return runs;
};

/**
 * Divides a figure into pages whose type is legible in a lecture hall. Notes are left out first, because
 * the caption states the conclusion too. Then the diagrams take turns, each of them whole. Diagrams
 * share a page only if that shortens no more of their text.
 */
export const paginateFigure = (whole: Figure, space: FigureSize): readonly Figure[] => {
  const figure = {
    ...whole,
    diagrams: whole.diagrams.map((each) =>
      each.kind === 'grid' ? orientGrid(each, space.width / PRESENTED_SCALE) : each,
    ),
  };
  const bare = (diagrams: readonly Diagram[]): Figure => ({ ...figure, diagrams, notes: [] });
  // A question hides the notes, so cells that gave way to them would change when it opens.
  const notesCostDetails =
    figure.diagrams[0]?.kind === 'grid' &&
    Boolean(figure.notes?.length) &&
    countCellLinesInHall(figure, space) < countCellLinesInHall(bare(figure.diagrams), space);
  if (notesCostDetails) return paginateFigure({ ...whole, notes: [] }, space);
  if (figure.diagrams.length === 0 || fitsInHall(figure, space, 0)) return [figure];
  const page = { ...space, height: space.height - PAGER_PIXELS };
  const fits = (part: Figure, room: FigureSize): boolean =>
    fitsInHall(
      part,
      room,
      part.diagrams.reduce((sum, each) => sum + countShortenedInHall(bare([each]), page), 0),
    );
  if (fits(figure, space)) return [figure];
  if (figure.diagrams.length === 1 || fits(bare(figure.diagrams), space))
    return [bare(figure.diagrams)];
  return pack(figure.diagrams, (diagrams) => fits(bare(diagrams), page)).map((diagrams) =>
    fits({ ...figure, diagrams }, page) ? { ...figure, diagrams } : bare(diagrams),
  );
};

/** Gives a ring a page of its own if the space is too low for it and the tables below it. */
export const paginateRing = (figure: Figure, space: FigureSize): readonly Figure[] => {
  const [ring, ...others] = figure.diagrams;
  if (ring?.kind !== 'ring' || others.length === 0) return [figure];
  return layoutFigure(figure, space).height <= space.height + 1
    ? [figure]
    : [
        { ...figure, diagrams: [ring], notes: [] },
        { ...figure, diagrams: others },
      ];
};
