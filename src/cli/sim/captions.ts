import {
  episodeAt,
  followsPhases,
  hasWorkload,
  listRunStops,
  loadGuide,
  type Stop,
  stepOf,
  stopsSince,
  withQuestion,
} from '../../narration/index.ts';
import { fatesAt, formatRow, harmOf, headlineOf, judge, toRow } from '../../narration/results.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import type { Micros } from '../../sim/data/time.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { UsageError } from '../command.ts';
import { type RunRequest, startRun } from './start-run.ts';

const EVENTS_PER_BATCH = 1_000;

/** A stop as `--captions --json` prints it. */
interface Caption {
  readonly atMicros: Micros;
  readonly kind: string;
  readonly text: string;
  /** Set at an ending: its caption on the page, and a line for each recent request. */
  readonly headline?: string;
  readonly rows?: readonly string[];
}

const kindOf = ({ kind, type }: Stop): string =>
  kind === 'violated' || type === 'action' || type === 'scene' || type === 'outcome' ? kind : type;

const toCaption = ({ protocol }: RunRequest, stop: Stop) => ({
  atMicros: stop.atMicros,
  kind: kindOf(stop),
  text: withQuestion(stop),
  phase: stepOf(stop).phase?.id,
  nodes: stepOf(stop).phase?.step.nodes ?? stepOf(stop).recovery?.nodes,
  claims: (stop.ending?.claims ?? (stop.claim && [stop.claim]))?.map((claim) => ({
    kind: claim.kind,
    nodes: claim.nodes,
    request: claim.request?.id,
    harm: harmOf(claim),
    result: claim.result && { ...claim.result, tone: judge(claim.result).tone },
  })),
  ...(stop.type === 'ending' && {
    headline: withQuestion({ question: stop.question, text: headlineOf(stop) }),
    rows: fatesAt(stop).map((fate) => formatRow(toRow(protocol, fate))),
  }),
});

const formatCaption = ({ atMicros, text, headline = text, rows = [] }: Caption): string => {
  const time = `${(atMicros / 1e6).toFixed(3).padStart(7)} s  `;
  const details = [...rows, ...(headline.length < text.length ? [`In full: ${text}`] : [])];
  return [
    time + headline,
    ...details.map((line) => `${' '.repeat(time.length)}- ${line}`),
    '',
  ].join('\n');
};

const listCaptions = (request: RunRequest): readonly Caption[] => {
  const { scenario, untilMicros } = request;
  const run = startRun(request);
  const written = stopsOf(scenario.captions);
  if (written.length > 0)
    return written.flatMap(({ atMicros, text }) =>
      atMicros <= untilMicros ? { atMicros, kind: 'story', text } : [],
    );
  if (followsPhases(run) && !hasWorkload(run)) {
    // Free play lasts an hour, but has nothing to tell after its last ending.
    run.advanceTo(
      Math.min(untilMicros, Math.max(0, ...scenario.script.map(({ atMicros }) => atMicros))),
    );
    run.advanceTo(
      Math.min(untilMicros, Math.max(run.nowMicros, episodeAt(run)?.stops.at(-1)?.atMicros ?? 0)),
    );
    return listRunStops(run).map((stop) => toCaption(request, stop));
  }
  // Only the recent outcomes of a long run are kept, so they are collected on the way.
  const captions: Caption[] = [];
  for (let start = { eventCount: 0, nowMicros: 0 }, isOver = false; !isOver; ) {
    isOver = run.advanceSome(untilMicros, EVENTS_PER_BATCH);
    captions.push(...stopsSince(run, start).passed.map((stop) => toCaption(request, stop)));
    start = { eventCount: run.eventCount, nowMicros: run.nowMicros };
  }
  return captions;
};

/** Formats the stops of a run, one a line, with an ending's rows below it. Throws a UsageError if the scenario cannot be run. */
export const formatCaptions = async (request: RunRequest, asJson: boolean): Promise<string> => {
  await loadGuide(request.protocol);
  try {
    return listCaptions(request)
      .map((each) => (asJson ? `${JSON.stringify(each)}\n` : formatCaption(each)))
      .join('');
  } catch (error) {
    throw error instanceof ScenarioError ? new UsageError(error.message) : error;
  }
};
