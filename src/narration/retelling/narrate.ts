import { sameData } from '../../scenario/schema/same-data.ts';
import { type Micros, seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { InterventionRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { endsRunEarly, ScenarioError } from '../../sim/scenario/errors.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { groupByInstant } from '../cluster/gestures.ts';
import { advanceIncrementally, type InterruptibleTask } from '../lookahead/task.ts';
import { lastStepOfStop, type NarrationStop } from '../model/stop.ts';
import { computeEpisodeIncrementallyAt, episodeOfLastActionAt } from '../stops/narrator.ts';
import { listCaptionsSoFar, rewordForStoryReader } from '../stops/to-story.ts';

/** The script entries of one instant. */
export interface NarratedAction {
  readonly atMicros: Micros;
  readonly interventions: readonly Intervention[];
}

/** A computed caption, and the step that it describes. */
export interface NarratedStep {
  readonly atMicros: Micros;
  readonly text: string;
  /** The text as free play words it for the user, with “your”. Older stories have copied this wording. */
  readonly directText: string;
  /** The ID of the step's phase, or else its stop's type and kind. */
  readonly name: string;
  readonly isAction: boolean;
  readonly isEnding: boolean;
  /** The last action at or before this step. */
  readonly action: NarratedAction | undefined;
  /**
   * The stop of free play that the caption describes. `eventMicros` is the time of that stop's event, and `nextAction`
   * is the first action after it.
   */
  readonly stop: NarrationStop;
  readonly eventMicros: Micros;
  readonly nextAction: InterventionRecord | undefined;
}

/** The captions that free play computes for a scenario's run. They are never stored. */
export interface ComputedNarration {
  readonly scenario: Scenario;
  readonly actions: readonly NarratedAction[];
  readonly steps: readonly NarratedStep[];
}

const FREE_PLAY_MICROS = seconds(3_600);

/**
 * Converts a story's scenario to free play, so that its captions are computed and it runs long enough to reach the
 * result of every action.
 */
export const asFreePlay = ({ captions: _, ...scenario }: Scenario): Scenario => ({
  freePlay: {},
  ...scenario,
  untilMicros: Math.max(scenario.untilMicros, FREE_PLAY_MICROS),
});

const withoutAnnotations = ({
  afterwards,
  captions,
  challenge,
  expectations,
  expectedValues,
  positions,
  title,
  untilMicros,
  ...settings
}: Scenario): Partial<Scenario> => settings;

/** Returns whether two scenarios have the same settings and script. */
export const isSameRun = (one: Scenario, other: Scenario): boolean =>
  sameData(withoutAnnotations(one), withoutAnnotations(other));

const listActions = ({ script }: Scenario): readonly NarratedAction[] =>
  groupByInstant(script).map((entries) => ({
    atMicros: entries[0].atMicros,
    interventions: entries.map(({ intervention }) => intervention),
  }));

/** Plays a scenario as free play, up to the final stop after its last action. Call `loadNarrator` first. */
export function* playToEnding(protocol: Protocol, scenario: Scenario): InterruptibleTask<Run> {
  const run = Run.start(protocol, asFreePlay(scenario));
  try {
    for (const { atMicros } of listActions(scenario)) {
      yield* advanceIncrementally(run, atMicros);
      yield* computeEpisodeIncrementallyAt(run);
    }
    yield* advanceIncrementally(
      run,
      Math.max(run.nowMicros, episodeOfLastActionAt(run)?.stops.at(-1)?.atMicros ?? 0),
    );
  } catch (error) {
    // If a changed formula ends the run with an error, narrate the run as far as it goes.
    if (!(error instanceof ScenarioError && endsRunEarly(error))) throw error;
  }
  return run;
}

/** Computes the captions of a scenario's whole run. Call `loadNarrator` first. */
export function* computeNarration(
  protocol: Protocol,
  scenario: Scenario,
): InterruptibleTask<ComputedNarration> {
  const run = yield* playToEnding(protocol, scenario);
  const actions = listActions(scenario);
  const steps = listCaptionsSoFar(run).map(({ caption, stop }): NarratedStep => {
    const actedMicros = run.interventions.findLast(({ index }) => index <= stop.event)?.atMicros;
    const { kind, phase, type } = lastStepOfStop(stop);
    return {
      ...rewordForStoryReader(caption, scenario),
      directText: caption.text,
      name: phase?.id ?? `${type} ${kind}`,
      isAction: type === 'action',
      isEnding: stop.type === 'ending',
      action: actions.findLast(({ atMicros }) => atMicros <= (actedMicros ?? -1)),
      stop,
      eventMicros: run.events.atMicrosOf(stop.event) ?? 0,
      // A violation's stop comes a microsecond after its event, and so after an action that was taken at that event.
      nextAction: run.interventions.find(
        ({ atMicros, index }) => index > stop.event && atMicros >= stop.atMicros,
      ),
    };
  });
  return { scenario, actions, steps };
}
