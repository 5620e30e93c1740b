import { beganWith } from '../../scenario/experiment-id.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { FreePlayExperiment, UserTurn } from '../../sim/protocol/free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import { type AdaptedExperiment, adaptExperiment } from './adapt.ts';
import { withLettersAsSetupValues } from './lettered.ts';
import { parseStoryActions } from './set-up.ts';
import { promptsFirstTurnAtOnce, remainingExperimentTurns } from './turns.ts';

export { parseStoryActions };

/**
 * How far a run has got through an experiment. An experiment has setup actions, followed by turns: the actions that it
 * asks the user to take.
 */
export interface ExperimentProgress {
  readonly experiment: FreePlayExperiment;
  /**
   * The time and caption at the end of the setup, or null once the user has acted. Its `turn` is set if the first turn
   * is a request or a timeout, which the caption asks for at once.
   */
  readonly scene: {
    readonly atMicros: Micros;
    readonly text: string;
    readonly turn: UserTurn | undefined;
  } | null;
  /** The next action that the experiment asks for, and that the user has not yet taken. */
  readonly turn: UserTurn | undefined;
  /** True for a run from a What if table. Its title already asks the question, so the captions do not. */
  readonly isCase?: true;
}

/** Returns the question that is shown beside an experiment's captions, or null. */
export const experimentQuestionOf = (progress: ExperimentProgress | null): string | null =>
  progress === null || progress.isCase ? null : progress.experiment.question;

/** The experiments for a protocol that defines none. */
const DEFAULT_EXPERIMENTS: readonly FreePlayExperiment[] = [
  {
    id: 'crash-a-server',
    title: 'Crash a server',
    question: 'What can the others still do?',
    repeats: 'crash',
    scene: 'n1 has crashed.',
    setup: ['crash n1'],
    turns: [{ prompt: 'Restart n1.', action: 'restart n1' }],
  },
  {
    id: 'cut-off-a-server',
    title: 'Cut off a server',
    question: 'What does each side do without the other?',
    scene: 'n1 is cut off from the other servers.',
    setup: ['isolate n1'],
    turns: [{ prompt: 'Heal the network.', action: 'heal' }],
  },
];

/** Loads the experiments that free play offers. */
export const loadExperiments = async ({
  freePlay,
}: Protocol): Promise<readonly FreePlayExperiment[]> =>
  (await freePlay?.loadExperiments?.()) ?? DEFAULT_EXPERIMENTS;

/** Returns the experiment that a run's script begins with, as written and as adapted to the run's setup, or null. */
export const findExperiment = (
  { protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>,
  experiments: readonly FreePlayExperiment[],
): (AdaptedExperiment & { readonly written: FreePlayExperiment }) | null => {
  if (scenario.freePlay?.experiment === undefined) return null;
  const named = experiments.filter((each) => beganWith(scenario, each));
  // If no experiment has the run's ID, try them all. An ID that was derived from a title stops matching when the title
  // is reworded, but the setup actions still identify the experiment.
  const candidates = named.length > 0 ? named : experiments;
  const forms = new Set(
    candidates.flatMap((each) => [withLettersAsSetupValues(protocol, each), each]),
  );
  for (const written of forms) {
    const adapted = adaptExperiment(protocol, written, scenario);
    const script = adapted?.run.scenario.script ?? [];
    const isPrefix = script.every(
      ({ atMicros, intervention }, index) =>
        atMicros === scenario.script[index]?.atMicros &&
        isSameValue(intervention, scenario.script[index].intervention),
    );
    if (isPrefix && (named.length > 0 || script.some(({ atMicros }) => atMicros > 0)))
      return adapted && { ...adapted, written };
  }
  return null;
};

/**
 * Returns the progress, after `eventCount` events, of the experiment that a run began with. Returns null if its setup
 * is not complete, or if the user's actions have made its remaining turns pointless.
 */
export const experimentProgressOf = (
  run: Run,
  eventCount: number,
  experiments: readonly FreePlayExperiment[],
): ExperimentProgress | null => {
  const adapted = findExperiment(run, experiments);
  if (adapted === null) return null;
  const { experiment, run: setup } = adapted;
  const actions = run.interventions.filter(({ index }) => index < eventCount);
  if (actions.length < setup.interventions.length) return null;
  const own = actions.slice(setup.interventions.length);
  const turns = remainingExperimentTurns(run, experiment.turns ?? [], own);
  if (turns === null) return null;
  const [turn] = turns;
  if (own.length > 0) return { experiment, turn, scene: null };
  // With background traffic, the setup actions may not lead to the situation that the experiment's text describes.
  const isUndisturbed = run.operations.every(
    ({ invokedAtMicros }, index) =>
      invokedAtMicros >= setup.nowMicros ||
      invokedAtMicros === setup.operations[index]?.invokedAtMicros,
  );
  if (!isUndisturbed) return { experiment, turn, scene: null };
  return {
    experiment,
    turn,
    scene: {
      atMicros: setup.nowMicros,
      text: experiment.scene,
      turn: promptsFirstTurnAtOnce(run, turn) ? turn : undefined,
    },
  };
};
