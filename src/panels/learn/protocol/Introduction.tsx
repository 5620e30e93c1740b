import { useCallback } from 'react';
import type { FigurePart } from '../../../course/chapters/chapter.ts';
import { NO_CONTROLS } from '../../../course/chapters/controls.ts';
import { INTRODUCTION } from '../../../session/routing/page-links.ts';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { useAsync } from '../../common/use-async.ts';
import { FigurePlayer, type Pictures } from '../chapter/LiveFigure.tsx';
import { loadFigure } from '../chapter/load-figure.ts';

/** The introductions that are about a diagram, and not about the cluster. */
const DIAGRAMS: readonly string[] = ['concurrency-control', 'messages'];

const loadIntroduction = async (protocol: string) => {
  const part: FigurePart & { readonly line: number } = {
    kind: 'figure',
    source: { kind: 'link', link: `${protocol}/${INTRODUCTION}` },
    stops: [1, Number.POSITIVE_INFINITY],
    shows: DIAGRAMS.includes(protocol) ? 'diagram' : 'stage',
    isTall: false,
    tab: '',
    printed: [],
    caption: '',
    whatIf: NO_CONTROLS,
    facts: [],
    line: 1,
  };
  const figure = await loadFigure(part);
  // A figure has no tools, so it leaves out the stops that ask the reader to use one.
  const stops = figure.stops.filter(
    (stop) =>
      !figure.run.scenario.captions?.some(
        ({ atMicros, awaits }) => awaits && atMicros === stop.atMicros,
      ),
  );
  return { part, figure: { ...figure, stops } };
};

interface IntroductionProps {
  readonly protocol: string;
  readonly pictures: Pictures;
}

/** A protocol's introductory story as a live figure. */
export const Introduction = ({ pictures, protocol }: IntroductionProps) => {
  const { value, error } = useAsync(useCallback(() => loadIntroduction(protocol), [protocol]));
  if (error !== undefined) return <ErrorMessage text={error} />;
  return value && <FigurePlayer {...value} pictures={pictures} isAnimated />;
};
