import { freePlayOf } from '../../protocols/free-play.ts';
import { labelExperiment } from '../../scenario/free-play-label.ts';
import { runOptions } from '../../scenario/run-options.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import type { FreePlayExperiment, SetupStep } from '../../sim/protocol/free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { regionsFor } from '../../sim/scenario/world-regions.ts';
import { parseStory } from '../../story/parse-story.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';
import { changeSetupWithRegions } from '../setup/change-placement.ts';
import { freePlayStartMicrosOf } from '../setup/timeouts.ts';

/** An experiment's setup fails if a message or note that it waits for takes longer than this to appear. */
const LONGEST_WAIT_MICROS = seconds(10);

/** Parses actions in the story language. Throws if they are invalid. */
export const parseStoryActions = (
  { protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>,
  text: string,
): readonly Intervention[] => {
  const story = `# Actions (ends 1 s)\nwith nodes ${scenario.nodes}\n0 ms ${text}`;
  const parsed = parseStory(story, vocabularyOf(protocol));
  if (parsed.kind === 'problems')
    throw new InvariantError(`“${text}”: ${parsed.problems[0]?.sentence}`);
  return parsed.story.scenario.script.map(({ intervention }) => intervention);
};

const waitFor = (run: Run, step: Exclude<SetupStep, string | { waitMillis: number }>): void => {
  const limitMicros = run.nowMicros + LONGEST_WAIT_MICROS;
  let missing = 'sent' in step ? (step.count ?? 1) : 1;
  while (missing > 0) {
    const record = run.stepForward();
    if (record === null || record.atMicros > limitMicros)
      throw new InvariantError(`The setup timed out waiting for ${JSON.stringify(step)}.`);
    // Skip a finished disk write, whose effects repeat the messages that were waiting for it.
    if (record.kind === 'diskDone') continue;
    missing -= record.effects.filter((effect) =>
      'sent' in step
        ? (effect.kind === 'send' && effect.message.type === step.sent) ||
          (effect.kind === 'complete' && step.sent === 'reply')
        : effect.kind === 'note' && effect.id === step.note,
    ).length;
  }
};

/** Returns the setup that an experiment was written for. */
export const originalSetupOfExperiment = (
  protocol: Protocol,
  experiment: FreePlayExperiment,
): Scenario => {
  const { scenario } = freePlayOf(protocol);
  const { parameters, placement } = experiment;
  const changed = parameters && { parameters: { ...scenario.parameters, ...parameters } };
  const setup = { ...scenario, ...changed, ...labelExperiment({}, experiment) };
  if (placement === undefined) return setup;
  const nodes = Object.keys(placement).filter(isServerId).length;
  return changeSetupWithRegions(protocol, setup, { nodes, regions: regionsFor(placement) });
};

/** Starts a run, and advances it to the time at which free play opens. */
export const startFreePlayRun = (protocol: Protocol, setup: Scenario): Run => {
  const run = Run.start(protocol, setup, runOptions);
  // Advance at least 1 ms, because an action at time 0 would count as part of the setup.
  run.advanceTo(Math.max(freePlayStartMicrosOf(protocol, setup), milliseconds(1)));
  return run;
};

/** Performs one step of an experiment's setup as written. Throws if what it waits for does not happen. */
export const performExperimentSetupStep = (run: Run, step: SetupStep): void => {
  if (typeof step === 'string')
    for (const each of parseStoryActions(run, step)) run.intervene(each);
  else if ('waitMillis' in step) run.advanceTo(run.nowMicros + milliseconds(step.waitMillis));
  else waitFor(run, step);
  run.advanceTo(run.nowMicros);
};

/**
 * Returns a fresh run of free play in which an experiment's setup steps have been performed. Throws if one of them
 * fails.
 */
export const setUpExperiment = (protocol: Protocol, experiment: FreePlayExperiment): Run => {
  const run = startFreePlayRun(protocol, originalSetupOfExperiment(protocol, experiment));
  for (const step of experiment.setup) performExperimentSetupStep(run, step);
  return run;
};
