import { stopAt } from '../../../session/story/story-state.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';
import type { Caption, Scenario } from '../../../sim/scenario/scenario.ts';

/** A fault or other action, or a stop with the captions of one instant. */
export type AuthoredStep = { readonly atMicros: Micros } & (
  | { readonly kind: 'action'; readonly entry: ScriptEntry }
  | {
      readonly kind: 'stop';
      readonly captions: readonly Caption[];
      /**
       * Set to the stop's time if an action at the same instant comes after the stop, not before it. In an edited run,
       * this happens when a request is made at the stop that shows the previous result.
       */
      readonly sharedMicros?: Micros;
    }
);

const precedesAction = (step: AuthoredStep | undefined): boolean =>
  step?.kind === 'stop' && step.sharedMicros === step.atMicros;

/**
 * Lists a story's actions and stops in the order in which the reader sees them. At one instant, actions come before the
 * stop, unless that stop has `sharedMicros`.
 */
export const authoredStepsOf = (story: Scenario): readonly AuthoredStep[] => {
  const { script, captions = [] } = story;
  return [
    ...script.map((entry): AuthoredStep => ({ kind: 'action', atMicros: entry.atMicros, entry })),
    ...[...new Set(captions.map(({ atMicros }) => atMicros))].map(
      (atMicros): AuthoredStep => ({
        kind: 'stop',
        atMicros,
        captions: captions.filter((caption) => caption.atMicros === atMicros),
        ...(stopAt(story, atMicros)?.eventCount !== undefined && { sharedMicros: atMicros }),
      }),
    ),
  ].sort(
    (one, other) =>
      one.atMicros - other.atMicros || Number(precedesAction(other)) - Number(precedesAction(one)),
  );
};

/**
 * Returns the time to seek to in order to show a step. That is the step's own time, or a microsecond later for an
 * action that follows a stop at the same instant.
 */
export const stepDisplayMicrosOf = (steps: readonly AuthoredStep[], step: AuthoredStep): Micros =>
  step.atMicros +
  Number(
    steps.some((each) => each !== step && each.atMicros === step.atMicros && precedesAction(each)),
  );

/**
 * Returns the earliest time at which `step` can follow `previous`. It is a microsecond later unless the two may share
 * an instant. After an action, any step may, except a stop with `sharedMicros`. After a stop with `sharedMicros`, an
 * action may.
 */
const earliestAfter = (previous: AuthoredStep | undefined, step: AuthoredStep): Micros => {
  if (previous === undefined) return 0;
  const mayShare =
    previous.kind === 'action'
      ? !precedesAction(step)
      : precedesAction(previous) && step.kind === 'action';
  return previous.atMicros + Number(!mayShare);
};

/** Returns the story with these steps, delaying each as little as their order requires. */
export const storyWithSteps = (scenario: Scenario, steps: readonly AuthoredStep[]): Scenario => {
  const script: ScriptEntry[] = [];
  const captions: Caption[] = [];
  let previous: AuthoredStep | undefined;
  for (const step of steps) {
    const atMicros = Math.max(step.atMicros, earliestAfter(previous, step));
    if (step.kind === 'stop')
      captions.push(...step.captions.map((caption) => ({ ...caption, atMicros })));
    else if (step.entry.atMicros === atMicros) script.push(step.entry);
    else script.push({ atMicros, intervention: step.entry.intervention });
    previous = { ...step, atMicros };
  }
  const { captions: _, ...rest } = scenario;
  return {
    ...rest,
    script,
    untilMicros: Math.max(scenario.untilMicros, previous?.atMicros ?? 0),
    ...(captions.length > 0 && { captions }),
  };
};

/** Adds a step after all others up to its time. It never joins or replaces a stop. */
export const insertStep = (scenario: Scenario, step: AuthoredStep): Scenario => {
  const steps = authoredStepsOf(scenario);
  const index =
    steps.findLastIndex((each) => stepDisplayMicrosOf(steps, each) <= step.atMicros) + 1;
  // The new step goes before any step that is only a microsecond later, which `storyWithSteps` then delays if necessary.
  return storyWithSteps(scenario, steps.toSpliced(index, 0, step));
};

/**
 * Moves a step past its neighbour. Two stops or two actions exchange their times. Otherwise the step
 * goes to its neighbour's moment, so that moving a stop leaves the faults where they are.
 */
export const moveStep = (scenario: Scenario, index: number, direction: -1 | 1): Scenario => {
  const steps = authoredStepsOf(scenario);
  const step = steps[index];
  const other = steps[index + direction];
  if (step === undefined || other === undefined) return scenario;
  const isAlike = step.kind === other.kind;
  const lead = Number(!isAlike && step.kind === 'stop' && direction < 0);
  return storyWithSteps(
    scenario,
    steps
      .with(index, isAlike ? { ...other, atMicros: step.atMicros } : other)
      .with(index + direction, { ...step, atMicros: other.atMicros - lead }),
  );
};
