import { sameData } from '../../scenario/schema/same-data.ts';
import { type Micros, seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { InterventionRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { endsRunEarly, ScenarioError } from '../../sim/scenario/errors.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { listInstants } from '../cluster/gestures.ts';
import { advanceInSteps, type Task } from '../forecast/task.ts';
import { type Stop, stepOf } from '../model/stop.ts';
import { episodeAt, prepareEpisodeAt } from '../stops/guide.ts';
import { forReader, listCaptions } from '../stops/to-story.ts';

/** The script entries of one instant. */
export interface NarratedAction {
  readonly atMicros: Micros;
  readonly interventions: readonly Intervention[];
}

/** A computed caption, and the step that it tells. */
export interface NarratedStep {
  readonly atMicros: Micros;
  readonly text: string;
  /** Its text as free play addresses the user, which older stories have copied. */
  readonly directText: string;
  /** Its phase, or else its type and kind. */
  readonly name: string;
  readonly isAction: boolean;
  readonly isEnding: boolean;
  /** The last action up to it. */
  readonly action: NarratedAction | undefined;
  /** The stop of free play that it tells, the time of that stop's event, and the first action after it. */
  readonly stop: Stop;
  readonly eventMicros: Micros;
  readonly nextAction: InterventionRecord | undefined;
}

/** What free play says about a scenario's run. It is never stored. */
export interface Narration {
  readonly scenario: Scenario;
  readonly actions: readonly NarratedAction[];
  readonly steps: readonly NarratedStep[];
}

const FREE_PLAY_MICROS = seconds(3_600);

/** Returns a story's run as free play, which has computed captions and time for every ending. */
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
  listInstants(script).map((entries) => ({
    atMicros: entries[0].atMicros,
    interventions: entries.map(({ intervention }) => intervention),
  }));

/** Plays a scenario as free play, up to the ending of its last action. Call `loadGuide` first. */
export function* playToEnding(protocol: Protocol, scenario: Scenario): Task<Run> {
  const run = Run.start(protocol, asFreePlay(scenario));
  try {
    for (const { atMicros } of listActions(scenario)) {
      yield* advanceInSteps(run, atMicros);
      yield* prepareEpisodeAt(run);
    }
    yield* advanceInSteps(
      run,
      Math.max(run.nowMicros, episodeAt(run)?.stops.at(-1)?.atMicros ?? 0),
    );
  } catch (error) {
    // A run that a changed formula stops is told as far as it goes.
    if (!(error instanceof ScenarioError && endsRunEarly(error))) throw error;
  }
  return run;
}

/** Computes the captions of a scenario's whole run. Call `loadGuide` first. */
export function* narrate(protocol: Protocol, scenario: Scenario): Task<Narration> {
  const run = yield* playToEnding(protocol, scenario);
  const actions = listActions(scenario);
  const steps = listCaptions(run).map(({ caption, stop }): NarratedStep => {
    const actedMicros = run.interventions.findLast(({ index }) => index <= stop.event)?.atMicros;
    const { kind, phase, type } = stepOf(stop);
    return {
      ...forReader(caption, scenario),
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
