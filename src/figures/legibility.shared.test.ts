import { expect, it } from 'vitest';
import { figureInput } from '../kit/figures/input.ts';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import type { Figure } from '../sim/protocol/figure.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import type { Prediction } from '../sim/scenario/scenario.ts';
import { type FittedFigure, fitFigure, fitFigureOnPhone, shortenedText } from './fit.ts';
import { PAGER_PIXELS, paginateFigure } from './pages.ts';
import type { FigureSize } from './shapes.ts';
import { FONT, wrapText } from './text.ts';

/** The room for a figure in Present at 1366 × 768 beside the stage, in CSS pixels as Chromium lays out the page. */
const hallSpace = ({ subtitle, controls, comparison }: Figure, ask?: Prediction): FigureSize => {
  const question =
    ask && 32 + 38 * ask.options.length + 26 * wrapText(ask.question, 22, 495).length;
  const below = question ?? ((controls ?? comparison) ? 64 : 0);
  return { width: 527, height: 557 - (subtitle ? 25 : 0) - below };
};

/** Its width at 1024 × 768, where the cluster keeps its size. */
const NARROW_HALL_WIDTH = 384;

/** The height of a figure's tab at 390 × 664 and at 390 × 844. */
const PHONE_HEIGHT = 368;
const TALL_PHONE_HEIGHT = 539;

/** The room for a figure on a phone. */
const phoneSpace = (
  tabHeight: number,
  { subtitle, controls, comparison }: Figure,
  ask?: Prediction,
): FigureSize => ({
  width: 373,
  height:
    tabHeight -
    (subtitle ? 18 : 0) -
    ((controls ?? comparison) ? 52 : 0) -
    (ask ? 46 * ask.options.length : 0),
});

const firstVisitOf = ({ scenarios }: Protocol) =>
  scenarios.find(({ id }) => id === 'first-visit')?.scenario;

export const appliesTo = (protocol: Protocol): boolean =>
  protocol.loadFigure !== undefined && firstVisitOf(protocol) !== undefined;

export const tests: SharedTests = (protocol, runs) => {
  it('show the first visit’s figure unshortened, at 20 px in Present, 14 px beside the cluster at 1024 × 768 and 11 px on a phone', async () => {
    const [scenario, own] = [firstVisitOf(protocol), await protocol.loadFigure?.()];
    if (scenario === undefined || own === undefined) throw new Error('No first visit or figure.');
    const run = runs.of(scenario);
    const problems = (scenario.captions ?? []).flatMap(({ atMicros, ask }) => {
      run.seekTo(atMicros);
      const figures = own.figures(figureInput(run));
      const whole = figures.find(({ isPreferred }) => isPreferred) ?? figures[0];
      if (whole === undefined) return [];
      const figure = ask && whole.diagrams.length > 0 ? { ...whole, notes: [] } : whole;
      const problemsOf = (where: string, fitted: FittedFigure, leastPixels: number) => {
        const pixels = Number((fitted.scale * FONT.small).toFixed(1));
        return [
          ...shortenedText(fitted.layout),
          ...(pixels < leastPixels ? [`${pixels} px`] : []),
        ].map((problem) => `${where} at ${atMicros} µs: ${problem}`);
      };
      const hall = hallSpace(figure, ask);
      const presented = (space: FigureSize, leastPixels: number) => {
        const pages = paginateFigure(figure, space);
        const page = { ...space, height: space.height - (pages.length > 1 ? PAGER_PIXELS : 0) };
        return pages.flatMap((each) =>
          problemsOf(`Present, ${space.width} wide,`, fitFigure(each, page, true), leastPixels),
        );
      };
      return [
        ...presented(hall, 20),
        // The generals' table is the widest, and keeps the type that it has outside Present.
        ...presented(
          { ...hall, width: NARROW_HALL_WIDTH },
          protocol.id === 'byzantine-generals' ? FONT.small : 14,
        ),
        ...problemsOf(
          'Tall phone',
          fitFigureOnPhone(figure, phoneSpace(TALL_PHONE_HEIGHT, figure, ask)),
          11,
        ),
        ...problemsOf('Phone', fitFigureOnPhone(figure, phoneSpace(PHONE_HEIGHT, figure, ask)), 11),
      ];
    });
    expect(problems).toEqual([]);
  });
};
