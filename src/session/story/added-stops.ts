import { harmLabelOf } from '../../narration/index.ts';
import { formatViolation } from '../../narration/text.ts';
import { type StoryStop, stopsOf } from '../../scenario/stories/story-stops.ts';
import { parseSubject } from '../../scenario/stories/subject.ts';
import { LoadCache } from '../../sim/data/load-cache.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Finding, Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { isInClass, shownSlide } from '../lecture/slides.ts';
import { useAuthoring } from './authoring.ts';

/** What a replay adds to a story's captions. */
export interface Commentary {
  readonly stops: readonly StoryStop[];
  /** Says what broke without a rule, or what its absence cost. */
  readonly closing: string | null;
  /** The time of the last caption, if nothing is left to tell after it. */
  readonly endMicros?: Micros | undefined;
  /** Set if the stops explain a failure, so that they are numbered with the written ones. */
  readonly isAccount?: boolean;
  /** Set if the stops tell the violations that matter, so that no other interrupts the story. */
  readonly selectsViolations?: boolean;
}

/** Each scenario's commentary, or its pending computation. */
const commentaries = new LoadCache<Scenario, Commentary | Promise<void>>();

/** Computes a scenario's commentary once. If that fails, the story still has its captions and its monitors. */
export const cacheCommentary = async (
  scenario: Scenario,
  compute: () => Promise<Commentary>,
): Promise<void> => {
  if (!commentaries.entries.has(scenario))
    commentaries.entries.set(
      scenario,
      compute().then(
        (commentary) => void commentaries.entries.set(scenario, commentary),
        () => void commentaries.entries.delete(scenario),
      ),
    );
  await commentaries.entries.get(scenario);
};

/** Returns the computation that a story waits for, or null. */
export const pendingCommentary = ({ scenario }: Run): Promise<void> | null => {
  const entry = commentaries.entries.get(scenario);
  return entry instanceof Promise ? entry : null;
};

const commentaryOf = ({ scenario }: Run): Commentary | undefined => {
  const entry = commentaries.entries.get(scenario);
  return entry instanceof Promise ? undefined : entry;
};

/** Returns the time at which a story ends. A lecture's item has its own end, and an author works on the whole run. */
export const storyEndOf = (run: Run): Micros => {
  const { endMicros } = commentaryOf(run) ?? {};
  return endMicros === undefined || shownSlide() || useAuthoring.getState().isAuthoring
    ? run.scenario.untilMicros
    : endMicros;
};

/** Creates a stop that has only a caption. */
export const createStop = (
  atMicros: Micros,
  text: string,
  subject = parseSubject(text),
): StoryStop => ({
  atMicros,
  text,
  subject,
  ask: null,
  points: [],
  awaits: null,
});

/** Creates a stop at which Play pauses. */
export const createPause = (atMicros: Micros, text: string): StoryStop => ({
  ...createStop(atMicros, text),
  pausesPlay: true,
});

/** One instant can have only one stop, so stops that share it are joined, and follow a written one. */
export const placeStops = (
  stops: readonly StoryStop[],
  written: readonly StoryStop[],
): readonly StoryStop[] => {
  const placed = new Map<Micros, StoryStop>();
  for (const stop of stops) {
    const atMicros =
      stop.atMicros + Number(written.some((each) => each.atMicros === stop.atMicros));
    const earlier = placed.get(atMicros);
    const text = earlier ? `${earlier.text} ${stop.text}` : stop.text;
    placed.set(atMicros, { ...stop, atMicros, text });
  }
  return [...placed.values()];
};

const violationStops = new WeakMap<Finding, StoryStop>();

const stopOfViolation = (run: Run, finding: Finding): StoryStop => {
  const { atMicros, monitor, violation } = finding;
  const label = harmLabelOf(run, finding);
  const stop =
    violationStops.get(finding) ??
    createPause(
      atMicros,
      (label ? `${label}: ` : '') + formatViolation(monitor.title, violation.sentence),
    );
  violationStops.set(finding, stop);
  return stop;
};

/** Returns whether a story tells only the violations that its commentary has chosen. */
export const selectsViolations = (run: Run): boolean =>
  commentaryOf(run)?.selectsViolations === true;

/**
 * Returns whether a story may add a stop at a time. Before an audience, none comes between a question and its written
 * answer, and a lecture keeps only those that explain a missing rule or a change.
 */
export const allowsAddedStop = (
  run: Run,
  atMicros: Micros,
  written: readonly StoryStop[] = stopsOf(run.scenario.captions),
): boolean => {
  if (!isInClass()) return true;
  if (written.findLast((stop) => stop.atMicros <= atMicros)?.ask) return false;
  return !shownSlide() || commentaryOf(run)?.isAccount === true;
};

/** Merges a story's written stops with its commentary and the violations found so far. */
export const withAddedStops = (run: Run, written: readonly StoryStop[]): readonly StoryStop[] => {
  const findings = selectsViolations(run) ? [] : run.broken;
  const added = [
    ...(commentaryOf(run)?.stops ?? []),
    ...findings.map((each) => stopOfViolation(run, each)),
  ].filter(
    ({ atMicros }) =>
      atMicros < run.scenario.untilMicros && allowsAddedStop(run, atMicros, written),
  );
  if (added.length === 0 || written.length === 0) return written;
  return [...written, ...added]
    .sort((one, other) => one.atMicros - other.atMicros)
    .filter(({ atMicros }, index, all) => atMicros !== all[index - 1]?.atMicros);
};

/** Returns all stops of a story that explains a failure, or null for any other. */
export const accountStopsOf = (
  run: Run,
  written: readonly StoryStop[],
): readonly StoryStop[] | null =>
  commentaryOf(run)?.isAccount ? withAddedStops(run, written) : null;

/** Says what broke in a story in which a rule is off. Null in other stories, and if nothing did. */
export const closingOf = (run: Run): string | null => {
  const [first] = run.scenario.rulesOff?.length ? run.broken : [];
  return commentaryOf(run)?.closing ?? (first ? stopOfViolation(run, first).text : null);
};
