import { figureInput } from '../../kit/figures/input.ts';
import { sequenceDiagram } from '../../kit/figures/sequence.ts';
import { type Chart, loadCharts } from '../../kit/statechart/load-charts.ts';
import type { Figure } from '../../sim/protocol/figure.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Caption } from '../../sim/scenario/scenario.ts';
import { closestName, findName, unknownName } from '../../story/names.ts';
import { excerpt, normalizePunctuation } from '../../text/characters.ts';
import { type FigureRun, loadFigureRun, requireProtocol } from '../chapters/embeds.ts';
import { figureStops } from '../chapters/figure-stops.ts';
import { CourseError } from '../course.ts';
import { type HistoryFigure, loadHistoryFigure } from './figures/history-figure.ts';
import { loadMapFigure, type MapFigure } from './figures/map-figure.ts';
import { type QuorumFigure, readQuorumFigure } from './figures/quorum-figure.ts';
import { loadSlideRun } from './figures/slide-run.ts';

/** A run at the last of these stops. */
export interface RunPicture extends FigureRun {
  readonly kind: 'run';
  readonly stops: readonly Caption[];
  /** The diagram to draw, or null for the cluster. */
  readonly figure: Figure | null;
}

/** The still picture that a slide's `figure:` line names. */
export type SlidePicture =
  | RunPicture
  | HistoryFigure
  | MapFigure
  | QuorumFigure
  | { readonly kind: 'chart'; readonly protocol: Protocol; readonly chart: Chart };

const KEYWORD = /^(history|map|quorums?)(?:[ ,:]+|\.?$)(.*)/i;
const CHART = /^states (\S+)(?: ["'](.+)["'])?$/i;
const RUN =
  /^(without )?(\S+?)(?:,? stops? (\d{1,6}))?(?:,? (stage)|(?:,? diagram)?(?:,? ["'](.+)["'])?)$/i;

const loadChart = async (id: string, name: string | undefined): Promise<SlidePicture> => {
  const protocol = await requireProtocol(id.toLowerCase());
  const charts = await loadCharts(protocol);
  const chart =
    name === undefined
      ? (charts.find((each) => 'isFollowed' in each && each.isFollowed) ?? charts[0])
      : charts.find(({ title }) => findName(name, [title]));
  if (chart !== undefined) return { kind: 'chart', protocol, chart };
  const titles = charts.map(({ title }) => title);
  throw new CourseError(
    name === undefined
      ? `${protocol.title} has no state chart.`
      : unknownName('chart', name, titles),
  );
};

/** Notes comment on the run's last event, which the class has not seen, and can give away a prediction. */
const withoutNotes = (figure: Figure): Figure =>
  figure.diagrams.length > 0 ? { ...figure, notes: [] } : figure;

const labelOf = ({ shortTitle, title }: Figure): string => shortTitle ?? title;

const loadDiagram = async (
  { played, protocol }: FigureRun,
  atMicros: number,
  name: string | undefined,
): Promise<Figure> => {
  const { figures } = (await protocol.loadFigure?.()) ?? {};
  const run = Run.start(protocol, played, { monitors: false });
  run.advanceTo(atMicros);
  const input = figureInput(run);
  const messages: Figure = { title: 'Messages', diagrams: [sequenceDiagram(input)] };
  const all = [...(figures?.(input) ?? []), messages];
  if (name === undefined) return all.find(({ isPreferred }) => isPreferred) ?? all[0] ?? messages;
  const figure = all.find((each) => findName(name, [labelOf(each), each.id ?? each.title]));
  if (figure === undefined)
    throw new CourseError(unknownName('tab', name, [...new Set(all.map(labelOf))]));
  return figure;
};

/** Loads the picture that the value of a `figure:` line names. Throws a `CourseError`. */
export const loadSlidePicture = async (typed: string, isDraft = false): Promise<SlidePicture> => {
  const [first = '', ...below] = typed.split('\n');
  const text = normalizePunctuation(first).replace(/\s+/g, ' ').trim();
  const [, keyword, rest = ''] = KEYWORD.exec(text) ?? [];
  switch (keyword?.toLowerCase()) {
    case 'history':
      return loadHistoryFigure(rest, below);
    case 'map':
      return loadMapFigure(rest);
    case 'quorum':
    case 'quorums':
      return readQuorumFigure(rest);
  }
  const [, id, title] = CHART.exec(text) ?? [];
  if (id !== undefined) return loadChart(id, title);
  const [, without, target, stop, stage, tab] = RUN.exec(text) ?? [];
  if (!target?.includes('/')) {
    const closest = closestName(text.split(' ')[0] ?? '', ['history', 'map', 'quorums']);
    throw new CourseError(
      `Unknown figure ${excerpt(text)}. ${closest ? `Did you mean "${closest}"?` : 'Write "history", "map" or "quorums", a state chart, as in "states raft", or a story, as in "raft/figure-8 stop 3", which "stage" or a tab in quotes may follow.'}`,
    );
  }
  const draw = async (run: FigureRun): Promise<RunPicture> => {
    const stops = figureStops(run, { stops: [1, Number(stop ?? Number.POSITIVE_INFINITY)] });
    const figure = stage
      ? null
      : withoutNotes(await loadDiagram(run, stops.at(-1)?.atMicros ?? 0, tab));
    return { ...run, kind: 'run', stops, figure };
  };
  try {
    return await draw(await loadSlideRun(target, without !== undefined));
  } catch (error) {
    if (isDraft || without !== undefined || !(error instanceof CourseError)) throw error;
    // Stored slides were written while a link's experiment or system was ignored, and must still open.
    const plain = loadFigureRun({ source: { kind: 'link', link: target } });
    return draw(await plain.catch(() => Promise.reject(error)));
  }
};
