import {
  describeChange,
  findAlternatives,
  findPositions,
  loadControls,
} from '../../../course/chapters/changes.ts';
import type { FigurePart } from '../../../course/chapters/chapter.ts';
import { loadFigureRun } from '../../../course/chapters/embeds.ts';
import { figureStops } from '../../../course/chapters/figure-stops.ts';
import { CourseError } from '../../../course/course.ts';
import { figureInput } from '../../../kit/figures/input.ts';
import { formatDuration } from '../../../kit/presentation/words.ts';
import { engineNotices } from '../../../scenario/engine-notices.ts';
import { stopsOf } from '../../../scenario/stories/story-stops.ts';
import { createComparisonPlayer } from '../../../session/comparison/player.ts';
import {
  changedFigureEndMicros,
  compareChangedFigure,
  type FigureWithControls,
  parseWhenLineQuery,
  playFigureWithControls,
  type ShownFigure,
} from '../../../session/course/changed-figure.ts';
import { createFigureSession } from '../../../session/course/chapter-figure.ts';
import type { SideViewTab } from '../../../session/state.ts';
import { Run } from '../../../sim/run/run.ts';
import { findName, unknownName } from '../../../story/names.ts';
import { chooseSideView } from '../../inspect/figure/choose-figure.ts';

/** A chapter's figure, with its run loaded and every line of its block in the chapter validated. */
export interface LoadedFigure extends FigureWithControls {
  readonly tab: SideViewTab;
  /** The side view's tab to show once a control has changed the run. */
  readonly comparedTab: SideViewTab;
  /** The initial position of each of the figure's controls. */
  readonly opening: readonly number[];
  /** The index of the stop at which the figure opens. The default is 0. */
  readonly firstIndex?: number;
}

const findTab = async ({ run, stops }: ShownFigure, name: string): Promise<SideViewTab> => {
  if (name === '') return 'figure';
  const { figures } = (await run.protocol.loadFigure?.()) ?? {};
  const started = Run.start(run.protocol, run.played, { monitors: false });
  started.advanceTo(stops[0]?.atMicros ?? 0);
  const { tabs } = chooseSideView(figures, figureInput(started), 'figure', false);
  const labels = tabs.map(({ label }) => label);
  // A chapter can name a tab by its label or by its ID. The ID stays valid when the label is reworded.
  const tab = tabs.find(({ id, label }) => findName(name, [label, id.replace(/^figure:/, '')]));
  if (tab === undefined) throw new CourseError(unknownName('tab', name, labels));
  return tab.id;
};

/** Loads a figure with its controls. Throws a `CourseError`. */
export const loadFigure = async (part: FigurePart): Promise<LoadedFigure> => {
  const run = await loadFigureRun(part);
  const figure = { run, stops: figureStops(run, part) };
  if (part.printed.some((step) => step < 1 || step > figure.stops.length))
    throw new CourseError(`This figure can print steps 1 to ${figure.stops.length}.`);
  const controls = await loadControls(run, part.whatIf.controls);
  for (const { positions, query } of part.whatIf.facts) {
    findPositions(controls, positions);
    parseWhenLineQuery(run, query, changedFigureEndMicros(figure, part));
  }
  for (const { atMicros, positions } of part.whatIf.results) {
    findAlternatives(controls, positions);
    if (atMicros !== null && atMicros > changedFigureEndMicros(figure, part))
      throw new CourseError(
        `A changed run ends before ${formatDuration(atMicros)}. Add "control: until ${formatDuration(atMicros)}".`,
      );
  }
  const tab = await findTab(figure, part.tab);
  const { view } = part.whatIf;
  return {
    ...figure,
    controls,
    opening: findPositions(controls, part.whatIf.opening),
    tab,
    comparedTab: view?.tab ? await findTab(figure, view.tab) : tab,
  };
};

/**
 * Creates the player of a figure whose controls are in these positions. If they change nothing, it shows the story
 * alone. Otherwise it shows the changed run beside the story, and plays to the result.
 */
export const openFigure = async (
  figure: LoadedFigure,
  part: FigurePart,
  positions: readonly number[],
) => {
  const { controls, comparedTab, firstIndex = 0, run, stops, tab } = figure;
  const change = describeChange(controls, positions);
  if (change === '') {
    const sides = [{ label: '', session: createFigureSession(run, stops, 0, tab) }];
    const player = createComparisonPlayer({ sides, steps: stopsOf(stops).map((stop) => [stop]) });
    player.jumpTo(firstIndex);
    return { change, notices: engineNotices(run.protocol, run.scenario), player };
  }
  const player = await compareChangedFigure(figure, part, positions);
  for (const { session } of player.sides) session.chooseSideView(comparedTab);
  player.playTo(player.steps.length - 1);
  const notices = player.sides.flatMap(({ session }) =>
    engineNotices(run.protocol, session.currentPlace()?.scenario ?? run.scenario),
  );
  return { change, notices: [...new Set(notices)], player };
};

/**
 * Loads what a figure shows on paper: the steps chosen for printing (by default the last), and the result of each
 * change that its `when` lines name.
 */
export const loadFigurePrintout = async (part: FigurePart) => {
  const figure = await loadFigure(part);
  const { controls, run, stops, tab } = figure;
  const steps = (part.printed.length > 0 ? part.printed : [stops.length]).map((step) => ({
    heading: `Step ${step} of ${stops.length}`,
    text: stops[step - 1]?.text ?? '',
    view: createFigureSession(run, stops, step - 1, tab),
  }));
  const changes = new Map<string, string>();
  for (const line of [...part.whatIf.facts, ...part.whatIf.results]) {
    const positions = findAlternatives(controls, line.positions).map((each) => each.at(-1) ?? 0);
    const heading = describeChange(controls, positions);
    if (heading === '' || changes.has(heading)) continue;
    const { text } = (await playFigureWithControls(figure, part, positions)).result;
    if ('query' in line || ![...changes.values()].includes(text)) changes.set(heading, text);
  }
  return { steps, changes: [...changes].map(([heading, text]) => ({ heading, text })) };
};
