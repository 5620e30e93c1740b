import type { FigurePart } from '../../../course/chapters/chapter.ts';
import { NO_CONTROLS } from '../../../course/chapters/controls.ts';
import type { ShownFigure } from '../../../session/course/changed-figure.ts';
import { INTRODUCTION_STORY_ID } from '../../../session/routing/page-links.ts';
import { Run } from '../../../sim/run/run.ts';
import { loadFigure } from '../chapter/load-figure.ts';

/** The protocols whose introduction shows the diagram instead of the cluster. */
const DIAGRAMS: readonly string[] = ['concurrency-control', 'messages'];

/**
 * Returns the index of the first stop by which any event has happened since the first stop, which only sets the scene.
 * Returns 0 if there is none.
 */
const findActiveStop = ({ run: { played, protocol }, stops }: ShownFigure): number => {
  const run = Run.start(protocol, played, { monitors: false });
  run.advanceTo(stops[0]?.atMicros ?? 0);
  const { eventCount } = run;
  for (const [index, { atMicros }] of stops.entries()) {
    run.advanceTo(atMicros);
    if (run.eventCount > eventCount) return index;
  }
  return 0;
};

/** Loads a protocol's introductory story as a figure. */
export const loadIntroduction = async (protocol: string) => {
  const part: FigurePart & { readonly line: number } = {
    kind: 'figure',
    source: { kind: 'link', link: `${protocol}/${INTRODUCTION_STORY_ID}` },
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
  // Leaves out the stops that ask the reader to use a tool, because a figure has no toolbar.
  const stops = figure.stops.filter(
    (stop) =>
      !figure.run.scenario.captions?.some(
        ({ atMicros, awaits }) => awaits && atMicros === stop.atMicros,
      ),
  );
  return { part, figure: { ...figure, stops, firstIndex: findActiveStop({ ...figure, stops }) } };
};
