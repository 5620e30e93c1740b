import {
  changeScenario,
  describeChange,
  findResult,
  type LoadedControl,
} from '../../course/chapters/changes.ts';
import type { FigurePart } from '../../course/chapters/chapter.ts';
import type { FigureRun } from '../../course/chapters/embeds.ts';
import { CourseError } from '../../course/course.ts';
import { formatInteger } from '../../kit/presentation/words.ts';
import { findQuestionProblems } from '../../scenario/files/find-problems.ts';
import { fileVocabulary } from '../../scenario/files/read-file.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import { parseSubject } from '../../scenario/stories/subject.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Caption, RunQuestion, Scenario } from '../../sim/scenario/scenario.ts';
import { findName } from '../../story/names.ts';
import { readQuestion } from '../../story/stop-words.ts';
import { Reader, StorySyntaxError, tokenize } from '../../story/tokens.ts';
import { excerpt } from '../../text/characters.ts';
import { findDivergenceMicros, stepsFromDivergence } from '../comparison/parting-steps.ts';
import {
  type ComparisonPlayer,
  createComparisonPlayer,
  openComparisonSide,
} from '../comparison/player.ts';
import { presimulateRun } from '../comparison/record-run.ts';
import type { ComparedRunStop } from '../comparison/steps.ts';
import { describeChangedFigureResult } from './figure-result.ts';

/** A figure's run and the stops that the reader steps through. */
export interface ShownFigure {
  readonly run: FigureRun;
  readonly stops: readonly Caption[];
}

/** The maximum number of events in a figure's changed run, which is simulated in one go on the page's thread. */
const MOST_EVENTS = 10_000;

/**
 * Returns the time at which a figure's changed runs end. Unless the author sets it, this is just before the part of the
 * story that the figure leaves out.
 */
export const changedFigureEndMicros = (
  { run: { played }, stops }: ShownFigure,
  part: FigurePart,
): Micros => {
  const lastMicros = stops.at(-1)?.atMicros ?? 0;
  const next = stopsOf(played.captions).find(({ atMicros }) => atMicros > lastMicros);
  if (next === undefined) return part.whatIf.untilMicros ?? played.untilMicros;
  const later = played.script.map(({ atMicros }) => atMicros).filter((at) => at > lastMicros);
  return part.whatIf.untilMicros ?? Math.min(next.atMicros, ...later) - 1;
};

/**
 * Parses the query of a figure's `when` line. A query that needs a time and gives none refers to `endMicros`. Throws a
 * `CourseError` if it is invalid.
 */
export const parseWhenLineQuery = (
  { played, protocol }: FigureRun,
  query: string,
  endMicros: Micros,
): RunQuestion => {
  const refuse = (problem: string) => new CourseError(`In the query ${excerpt(query)}: ${problem}`);
  const needsTime = !/^(?:leader|outcome|holds) | at \d/i.test(query);
  try {
    const text = `"" ${query}${needsTime ? ` at ${endMicros} µs` : ''}`;
    const { answer } = readQuestion(new Reader(tokenize(text)));
    if (answer.kind === 'option') throw refuse('Ask for a value that the run computes.');
    const { properties = [] } = fileVocabulary(protocol);
    const qualify = (name: string): string =>
      findName(name, properties) ?? findName(`${protocol.id}/${name}`, properties) ?? name;
    const question =
      answer.kind === 'holds' ? { ...answer, monitor: qualify(answer.monitor) } : answer;
    const ask = { question: query, answer: question, options: [] };
    const asking = { ...played, captions: [{ atMicros: 0, text: '', ask }] };
    const [problem] = findQuestionProblems(protocol, asking, () => 1);
    if (problem !== undefined) throw refuse(problem.sentence);
    return question;
  } catch (error) {
    throw error instanceof StorySyntaxError ? refuse(error.message) : error;
  }
};

const play = (protocol: Protocol, scenario: Scenario): Run => {
  try {
    const run = Run.start(protocol, scenario);
    if (run.advanceSome(scenario.untilMicros, MOST_EVENTS)) return run;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw new CourseError(`The story cannot be played with this change. ${error.message}`);
  }
  throw new CourseError(
    `This run has more than ${formatInteger(MOST_EVENTS)} events. End it earlier, as in "control: until 800 ms".`,
  );
};

const endingAt = (scenario: Scenario, untilMicros: Micros): Scenario => ({
  ...scenario,
  untilMicros,
  script: scenario.script.filter(({ atMicros }) => atMicros <= untilMicros),
});

/** A figure with its controls. */
export interface FigureWithControls extends ShownFigure {
  readonly controls: readonly LoadedControl[];
}

/**
 * Plays a figure with its controls in these positions. Its result is the author's sentence, or else is
 * generated from the run. Throws a `CourseError`.
 */
export const playFigureWithControls = async (
  figure: FigureWithControls,
  part: FigurePart,
  positions: readonly number[],
): Promise<{ readonly run: Run; readonly result: ComparedRunStop }> => {
  const { played, protocol } = figure.run;
  const endMicros = changedFigureEndMicros(figure, part);
  const run = play(
    protocol,
    endingAt(await changeScenario(figure.run, figure.controls, positions), endMicros),
  );
  const written = findResult(figure.controls, part.whatIf.results, positions);
  if (written)
    return {
      run,
      result: {
        atMicros: written.atMicros ?? endMicros,
        text: written.text,
        subject: parseSubject(written.text),
      },
    };
  const queries = new Set(part.whatIf.facts.map(({ query }) => query));
  const questions = [...queries].map((query) => parseWhenLineQuery(figure.run, query, endMicros));
  const text = describeChangedFigureResult(run, questions, () =>
    play(protocol, endingAt(played, endMicros)),
  );
  return { run, result: { atMicros: endMicros, text } };
};

/**
 * Creates a comparison of a figure's original and changed runs, starting where they first differ. Its last step shows
 * both results. Throws a `CourseError`.
 */
export const compareChangedFigure = async (
  figure: FigureWithControls,
  part: FigurePart,
  positions: readonly number[],
): Promise<ComparisonPlayer> => {
  const { controls, run: story, stops } = figure;
  const endMicros = changedFigureEndMicros(figure, part);
  const initial = controls.map((control) => control.initial);
  const changed = await playFigureWithControls(figure, part, positions);
  const { run: original } = await presimulateRun(story.protocol, story.played, endMicros);
  const before =
    findResult(controls, part.whatIf.results, initial) ??
    stops.findLast(({ atMicros }) => atMicros <= endMicros);
  const stepped = await stepsFromDivergence(
    [original, changed.run],
    findDivergenceMicros(original, changed.run) ?? endMicros,
    [
      {
        atMicros: before?.atMicros ?? endMicros,
        text: before?.text ?? '',
        subject: parseSubject(before?.text ?? ''),
      },
      changed.result,
    ],
    stopsOf(stops),
  );
  // If the figure opens as a comparison, the reader has not seen the story alone, so the label lists the controls'
  // initial positions instead of "Original".
  const originalLabel =
    part.whatIf.opening.length === 0
      ? 'Original'
      : controls.map((each) => `${each.label}: ${each.positions[each.initial]?.label}`).join('; ');
  return createComparisonPlayer({
    sides: [
      openComparisonSide(originalLabel, original),
      openComparisonSide(describeChange(controls, positions), changed.run),
    ],
    ...stepped,
  });
};
