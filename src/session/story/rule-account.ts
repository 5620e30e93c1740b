import type { PropertyVerdict } from '../../check/run/property-verdict.ts';
import { captionStepsToFailure, findDecidingStepWithoutRule } from '../../narration/rules.ts';
import { type StoryStop, stopIndexAt, stopsOf } from '../../scenario/stories/story-stops.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Caption } from '../../sim/scenario/scenario.ts';
import { createCaptionOnlyStop, mergeSimultaneousStops } from './added-stops.ts';

/**
 * The contents of a protocol's `counterexamples.json`: for each rule, the extra captions of its counterexample, and the
 * fingerprint of the run that they describe.
 */
export type CounterexampleCaptions = Readonly<
  Record<string, { readonly fingerprint: string; readonly captions: readonly Caption[] }>
>;

const files = import.meta.glob<CounterexampleCaptions>(
  '../../protocols/*/generated/counterexamples.json',
  {
    import: 'default',
  },
);

/**
 * The longest run, in events, that is searched for its deciding step. The search replays the run several times, which
 * would block the page for a longer one.
 */
const MAX_SEARCHED_EVENTS = 2_000;

/** Returns the generated captions of a built-in counterexample, or searches any other run for its deciding step. */
const loadCaptions = async (run: Run, property: string): Promise<readonly Caption[]> => {
  const { eventCount, protocol, scenario, world } = run;
  const file = await files[`../../protocols/${protocol.id}/generated/counterexamples.json`]?.();
  const known = file?.[`${scenario.rulesOff}`];
  if (known?.fingerprint === world.fingerprint()) return known.captions;
  const step =
    eventCount <= MAX_SEARCHED_EVENTS && findDecidingStepWithoutRule(protocol, scenario, property);
  return step ? [step] : [];
};

/**
 * Returns the stops that explain why a finished run failed without a rule: the steps that set up the failure, the
 * deciding step, the events that the verdict cites, and `violations`.
 */
export const narrateRunWithoutRule = async (
  run: Run,
  failure: PropertyVerdict,
  violations: readonly StoryStop[],
): Promise<readonly StoryStop[]> => {
  const written = stopsOf(run.scenario.captions);
  const captions = stopsOf(await loadCaptions(run, failure.id)).filter(({ text }) =>
    written.every((each) => each.text !== text),
  );
  const atMicros = failure.atMicros ?? run.scenario.untilMicros;
  const nodes = violations.flatMap((each) => (each.atMicros <= atMicros ? each.subject.nodes : []));
  const runFailure = { atMicros, nodes };
  const times = new Set([...written, ...captions].map(({ atMicros }) => atMicros));
  const steps = (
    await captionStepsToFailure(
      run,
      runFailure,
      [...times],
      violations.map(({ atMicros }) => atMicros),
    )
  )
    // Add no stop after a question, because the next caption must give its answer.
    .filter(({ atMicros }) => !written[stopIndexAt(written, atMicros)]?.ask)
    .map(({ atMicros, subject, text }) => createCaptionOnlyStop(atMicros, text, subject));
  return mergeSimultaneousStops([...captions, ...steps, ...violations], written);
};
