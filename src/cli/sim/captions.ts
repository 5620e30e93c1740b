import { findFailure } from '../../check/changed/failure.ts';
import {
  episodeOfLastActionAt,
  hasWorkload,
  isNarratedAsWholeScript,
  isSteppedByPhase,
  lastStepOfStop,
  loadedPhasesOf,
  loadNarrator,
  type NarrationStop,
  stopsInOrder,
  stopsSince,
  stopTextWithQuestion,
} from '../../narration/index.ts';
import {
  ALLOWS_NO_VIOLATION,
  findWriteLossEvents,
  formatRequestResultRow,
  harmOfClaim,
  headlineOf,
  judgeRequestResult,
  requestFatesAtEnding,
  toRequestResultRow,
} from '../../narration/results.ts';
import { formatChangedAlgorithmFailure } from '../../narration/text.ts';
import { findOriginalStory } from '../../scenario/stories/original-story.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import type { Micros } from '../../sim/data/time.ts';
import { isUserProtocol } from '../../sim/protocol/state-changes.ts';
import type { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { UsageError } from '../command.ts';
import { type RunRequest, startRun } from './start-run.ts';

const EVENTS_PER_BATCH = 1_000;

/** A stop as `--captions --json` prints it. */
interface Caption {
  readonly atMicros: Micros;
  readonly kind: string;
  readonly text: string;
  /** Set where a changed formula decides otherwise than the original. */
  readonly isDivergence?: boolean;
  /** Set at an ending: its caption on the page, and a line for each recent request. */
  readonly headline?: string;
  readonly rows?: readonly string[];
}

const kindOf = ({ kind, type }: NarrationStop): string =>
  kind === 'violated' || type === 'action' || type === 'scene' || type === 'outcome' ? kind : type;

const toCaption = ({ protocol }: RunRequest, stop: NarrationStop) => ({
  atMicros: stop.atMicros,
  kind: kindOf(stop),
  text: stopTextWithQuestion(stop),
  phase: lastStepOfStop(stop).phase?.id,
  nodes: lastStepOfStop(stop).phase?.step.nodes ?? lastStepOfStop(stop).recovery?.nodes,
  claims: (stop.ending?.claims ?? (stop.claim && [stop.claim]))?.map((claim) => ({
    kind: claim.kind,
    nodes: claim.nodes,
    request: claim.request?.id,
    harm: harmOfClaim(claim),
    result: claim.result && { ...claim.result, tone: judgeRequestResult(claim.result).tone },
  })),
  ...(stop.decidingEvent !== undefined && { isDivergence: true }),
  ...(stop.type === 'ending' && {
    headline: stopTextWithQuestion({ question: stop.question, text: headlineOf(stop) }),
    rows: requestFatesAtEnding(stop).map((fate) =>
      formatRequestResultRow(toRequestResultRow(protocol, fate, ALLOWS_NO_VIOLATION)),
    ),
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

/** Replaces the captions that a changed story has from the library by its facts. An author's own get only the turning points. */
const retell = (request: RunRequest, written: readonly Caption[]): readonly Caption[] => {
  const { protocol, scenario } = request;
  const inherited = stopsOf(findOriginalStory(protocol, scenario)?.captions);
  const own = written.filter(({ text }) => inherited.every((each) => each.text !== text));
  const facts = [...listCaptions({ ...request, scenario: { ...scenario, captions: [] } })].filter(
    ({ headline, isDivergence, kind }) =>
      own.length < written.length || isDivergence || headline || kind === 'violated',
  );
  return [...own, ...facts].sort((one, other) => one.atMicros - other.atMicros);
};

/** Returns the losses of acknowledged writes in a user's protocol. Without an ending, no other stop tells them. */
const listLosses = (run: Run): readonly NarrationStop[] =>
  isUserProtocol(run.protocol)
    ? findWriteLossEvents(run, loadedPhasesOf(run.protocol) ?? {}, 0).flatMap(({ fates, stop }) =>
        fates.some(harmOfClaim) ? stop : [],
      )
    : [];

function* listCaptions(request: RunRequest): Generator<Caption, void> {
  const { scenario, untilMicros } = request;
  const run = startRun(request);
  const written = stopsOf(scenario.captions);
  if (written.length > 0) {
    const told = written.flatMap(({ atMicros, text }) =>
      atMicros <= untilMicros ? { atMicros, kind: 'story', text } : [],
    );
    yield* isChanged(scenario) ? retell(request, told) : told;
    return;
  }
  if (isSteppedByPhase(run) && !hasWorkload(run)) {
    // Free play lasts an hour, but has nothing to tell after its last ending.
    run.advanceTo(
      Math.min(untilMicros, Math.max(0, ...scenario.script.map(({ atMicros }) => atMicros))),
    );
    run.advanceTo(
      Math.min(
        untilMicros,
        Math.max(run.nowMicros, episodeOfLastActionAt(run)?.stops.at(-1)?.atMicros ?? 0),
      ),
    );
    for (const stop of stopsInOrder(run)) yield toCaption(request, stop);
    return;
  }
  const toldLosses = new Set<string>();
  const keyOf = ({ event, text }: NarrationStop): string => `${event} ${text}`;
  // Only the recent outcomes of a long run are kept, so they are collected on the way.
  for (let start = { eventCount: 0, nowMicros: 0 }, isOver = false; !isOver; ) {
    isOver = run.advanceSome(untilMicros, EVENTS_PER_BATCH);
    const losses = listLosses(run).filter((stop) => !toldLosses.has(keyOf(stop)));
    for (const stop of losses) toldLosses.add(keyOf(stop));
    const { passed } = stopsSince(run, start);
    yield* (
      losses.length === 0
        ? passed
        : [...passed, ...losses].sort((one, other) => one.atMicros - other.atMicros)
    ).map((stop) => toCaption(request, stop));
    start = { eventCount: run.eventCount, nowMicros: run.nowMicros };
  }
  const failure = isChanged(scenario) && !isNarratedAsWholeScript(run) ? findFailure(run) : null;
  if (failure) {
    const text = formatChangedAlgorithmFailure(failure);
    yield { atMicros: run.nowMicros, kind: 'ending', text, headline: text };
  }
}

/** Writes each stop of a run as it is found, with an ending's rows below it. Throws a UsageError if the scenario cannot be run. */
export const writeCaptions = async (
  request: RunRequest,
  asJson: boolean,
  write: (text: string) => void,
): Promise<void> => {
  await loadNarrator(request.protocol);
  try {
    for (const each of listCaptions(request))
      write(asJson ? `${JSON.stringify(each)}\n` : formatCaption(each));
  } catch (error) {
    throw error instanceof ScenarioError ? new UsageError(error.message) : error;
  }
};
