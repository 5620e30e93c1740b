import { violationLabelOf } from '../../narration/index.ts';
import { formatViolation } from '../../narration/text.ts';
import { type StoryStop, stopsOf } from '../../scenario/stories/story-stops.ts';
import { parseSubject } from '../../scenario/stories/subject.ts';
import { LoadCache } from '../../sim/data/load-cache.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { MonitorFinding, Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { isShownToClass, shownSlide } from '../lecture/slides.ts';
import { useAuthoring } from './authoring.ts';

/** The extra stops and closing text for a story, which are found by simulating the story in advance. */
export interface ComputedStoryCommentary {
  readonly stops: readonly StoryStop[];
  /**
   * A closing sentence that says which property broke, or what was lost, without a rule or with a changed formula. Null
   * if there is none.
   */
  readonly closing: string | null;
  /** The time of the last caption, if the story can end there because nothing worth showing follows. */
  readonly endMicros?: Micros | undefined;
  /** True if the extra stops explain a failure step by step. They are then numbered together with the written stops. */
  readonly isAccount?: boolean;
  /**
   * True if the extra stops already cover the violations that matter, so that no other violation interrupts the story.
   */
  readonly selectsViolations?: boolean;
}

/** Each scenario's commentary, or its pending computation. */
const commentaries = new LoadCache<Scenario, ComputedStoryCommentary | Promise<void>>();

/**
 * Computes and caches a scenario's commentary. A failure is ignored, since the story still has its written captions and
 * its monitors' violations.
 */
export const cacheCommentary = async (
  scenario: Scenario,
  compute: () => Promise<ComputedStoryCommentary>,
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

/** Returns a promise that resolves when the story's commentary is ready, or null if none is being computed. */
export const pendingCommentary = ({ scenario }: Run): Promise<void> | null => {
  const entry = commentaries.entries.get(scenario);
  return entry instanceof Promise ? entry : null;
};

const commentaryOf = ({ scenario }: Run): ComputedStoryCommentary | undefined => {
  const entry = commentaries.entries.get(scenario);
  return entry instanceof Promise ? undefined : entry;
};

/**
 * Returns the time at which a story ends, which may be before the end of its run. The whole run is used on a lecture
 * slide, which has its own end, and while an author edits the story.
 */
export const storyEndMicrosOf = (run: Run): Micros => {
  const { endMicros } = commentaryOf(run) ?? {};
  return endMicros === undefined || shownSlide() || useAuthoring.getState().isAuthoring
    ? run.scenario.untilMicros
    : endMicros;
};

/** Creates a stop that has only a caption. */
export const createCaptionOnlyStop = (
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
export const createPausingStop = (atMicros: Micros, text: string): StoryStop => ({
  ...createCaptionOnlyStop(atMicros, text),
  pausesPlay: true,
});

/**
 * Adjusts added stops so that no instant has two. Added stops at the same time are merged, and one at the time of a
 * written stop moves one microsecond later.
 */
export const mergeSimultaneousStops = (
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

const violationStops = new WeakMap<MonitorFinding, StoryStop>();

const stopOfViolation = (run: Run, finding: MonitorFinding): StoryStop => {
  const { atMicros, monitor, violation } = finding;
  const label = violationLabelOf(run, finding);
  const stop =
    violationStops.get(finding) ??
    createPausingStop(
      atMicros,
      (label ? `${label}: ` : '') + formatViolation(monitor.title, violation.sentence),
    );
  violationStops.set(finding, stop);
  return stop;
};

/** Returns true if a story stops only at the violations that its commentary has chosen. */
export const showsOnlyChosenViolations = (run: Run): boolean =>
  commentaryOf(run)?.selectsViolations === true;

/**
 * Returns whether a story may have an added stop at a time. In front of a class, no stop may come between a question
 * and its written answer. On a lecture slide, only stops that explain a missing rule or a changed formula are allowed.
 */
export const allowsComputedStop = (
  run: Run,
  atMicros: Micros,
  written: readonly StoryStop[] = stopsOf(run.scenario.captions),
): boolean => {
  if (!isShownToClass()) return true;
  if (written.findLast((stop) => stop.atMicros <= atMicros)?.ask) return false;
  return !shownSlide() || commentaryOf(run)?.isAccount === true;
};

/** Merges a story's written stops with its commentary and the violations found so far. */
export const withComputedStops = (
  run: Run,
  written: readonly StoryStop[],
): readonly StoryStop[] => {
  const findings = showsOnlyChosenViolations(run) ? [] : run.broken;
  const added = [
    ...(commentaryOf(run)?.stops ?? []),
    ...findings.map((each) => stopOfViolation(run, each)),
  ].filter(
    ({ atMicros }) =>
      atMicros < run.scenario.untilMicros && allowsComputedStop(run, atMicros, written),
  );
  if (added.length === 0 || written.length === 0) return written;
  return [...written, ...added]
    .sort((one, other) => one.atMicros - other.atMicros)
    .filter(({ atMicros }, index, all) => atMicros !== all[index - 1]?.atMicros);
};

/** Returns the written and added stops of a story that explains a failure. Returns null for any other story. */
export const failureExplanationStopsOf = (
  run: Run,
  written: readonly StoryStop[],
): readonly StoryStop[] | null =>
  commentaryOf(run)?.isAccount ? withComputedStops(run, written) : null;

/**
 * Returns the closing sentence that says what broke in a story with a rule switched off or a formula changed. Null in
 * other stories, and if nothing broke.
 */
export const closingCaptionOf = (run: Run): string | null => {
  const [first] = run.scenario.rulesOff?.length ? run.broken : [];
  return commentaryOf(run)?.closing ?? (first ? stopOfViolation(run, first).text : null);
};
