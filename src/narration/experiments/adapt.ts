import { groupBy } from '../../check/replicas/difference.ts';
import { labelExperiment } from '../../scenario/free-play-label.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { FreePlayExperiment, UserTurn } from '../../sim/protocol/free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import { InvariantError, ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { notesOfEvent } from '../lookahead/notes.ts';
import { matchReplayServersByRole, type ReplayServerMapping } from '../replay/counterparts.ts';
import { serverRolesOf } from '../replay/roles.ts';
import { toReplayableIntervention } from '../replay/step.ts';
import { applyReplayedInterventions } from '../replay/take-steps.ts';
import { type SettingDifference, settingDifferencesOf } from '../setup/differences.ts';
import { changeSetup, scenarioWithoutActions } from '../setup/setup.ts';
import { describeInterventionInScenario } from '../text/interventions.ts';
import { linkGroupText } from '../text/link-group.ts';
import {
  originalSetupOfExperiment,
  parseStoryActions,
  performExperimentSetupStep,
  setUpExperiment,
  startFreePlayRun,
} from './set-up.ts';

/**
 * An experiment whose opening text and requested actions have been adapted to a setup, with a run that has completed
 * the experiment's setup actions.
 */
export interface AdaptedExperiment {
  readonly experiment: FreePlayExperiment;
  readonly run: Run;
}

const NODE_NAME = /\b[nc]\d+\b/g;
/**
 * If an experiment's opening text (its `scene`) has one of these words, it may depend on a quorum size or a number of
 * replicas.
 */
const QUANTITY = /\b(?:two|three|four|five|half|majority|quorum)\b/i;
const MAX_SCENE_ACTIONS = 4;

/** Whether an experiment declares that it needs its own value of the setting that differs. */
export const isSettingRequiredByExperiment = (
  { needs = [], parameters = {}, placement }: FreePlayExperiment,
  { id }: SettingDifference,
): boolean =>
  id in parameters ||
  needs.includes(id) ||
  (placement !== undefined && ['nodes', 'regions'].includes(id));

/**
 * Performs an experiment's setup actions in the `original` run, and on the servers with the same roles in `run`.
 * Returns the mapping between their servers, or null if a step has no counterpart.
 */
const performInBoth = (
  { setup }: FreePlayExperiment,
  original: Run,
  run: Run,
): ReplayServerMapping | null => {
  const rolesIn = ({ protocol, world }: Run) => serverRolesOf(protocol, world);
  let counterparts: ReplayServerMapping = new Map(rolesIn(run).map(({ id }) => [id, id]));
  for (const step of setup) {
    if (typeof step === 'string') {
      const steps = parseStoryActions(original, step).map((each) =>
        toReplayableIntervention(each, () => original.world, true),
      );
      const action = { roles: rolesIn(original), steps };
      const roles = rolesIn(run);
      if (action.roles.some(({ leads }) => leads) && !roles.some(({ leads }) => leads)) return null;
      counterparts = matchReplayServersByRole(action, roles, counterparts);
      if (applyReplayedInterventions(run, action, roles, counterparts).length > 0) return null;
    } else performExperimentSetupStep(run, step);
    performExperimentSetupStep(original, step);
  }
  return counterparts;
};

/**
 * Renames the servers in the turns (the actions that the user is asked to take). Returns null if a turn needs a node
 * that the run lacks.
 */
const adaptTurns = (
  turns: readonly UserTurn[],
  { world }: Run,
  counterparts: ReplayServerMapping,
): readonly UserTurn[] | null => {
  const find = (id: string): string | undefined =>
    [...counterparts.keys(), ...world.nodeIds].find(
      (each) => (counterparts.get(each) ?? each) === id,
    );
  const rename = (text: string): string => text.replace(NODE_NAME, (id) => find(id) ?? id);
  return turns.every(({ action }) => (action.match(NODE_NAME) ?? []).every(find))
    ? turns.map(({ action, prompt }) => ({ action: rename(action), prompt: rename(prompt) }))
    : null;
};

/**
 * Returns the facts that an experiment's opening text may mention: the actions, the servers' steps since the first
 * action, and their roles and data.
 */
const factsOf = ({ eventCount, interventions, protocol, records, world }: Run): unknown => {
  const first = interventions.find(({ atMicros }) => atMicros > 0)?.index ?? eventCount;
  const notes = [...records.between(first, eventCount)].flatMap(notesOfEvent);
  return [
    interventions.map(({ entry }) => entry.intervention),
    [...new Set(notes.map(({ id, node }) => `${node} ${id}`))].sort(),
    serverRolesOf(protocol, world).map(({ name, status, value }) => [name, status, value]),
  ];
};

/** Returns a generic opening text that lists the latest actions, and is therefore true in any setup. */
const describeScene = ({ interventions, protocol, scenario, world }: Run): string => {
  const actions = interventions.filter(({ atMicros }) => atMicros > 0);
  const [leader, rival] = serverRolesOf(protocol, world).filter(({ leads }) => leads);
  const groups = groupBy(actions, ({ atMicros, entry: { intervention }, index }) =>
    intervention.kind === 'cut' ? `cut ${atMicros}` : `${index}`,
  ).slice(-MAX_SCENE_ACTIONS);
  const clauses = groups.flatMap((group) => {
    const all = group.map(({ entry }) => entry.intervention);
    const [intervention] = all;
    if (intervention === undefined) return [];
    if (all.length > 1)
      return linkGroupText(
        'cut',
        all.filter((each) => each.kind === 'cut'),
      );
    const role =
      intervention.kind === 'kill' && intervention.node === leader?.id && !rival
        ? `the ${leader.name.toLowerCase()} `
        : '';
    return `${role}${describeInterventionInScenario(scenario, intervention)}`;
  });
  return clauses.length === 0
    ? 'The cluster is running, and no request has been made.'
    : `The steps so far: ${clauses.join('; ')}.`;
};

const adaptByRole = (
  protocol: Protocol,
  experiment: FreePlayExperiment,
  setup: Scenario,
  differences: readonly SettingDifference[],
): AdaptedExperiment | null => {
  const original = startFreePlayRun(protocol, originalSetupOfExperiment(protocol, experiment));
  const run = startFreePlayRun(protocol, setup);
  const counterparts = performInBoth(experiment, original, run);
  const turns = counterparts && adaptTurns(experiment.turns ?? [], run, counterparts);
  // A question about a completed request makes no sense if that request has not completed.
  const hasPremise = original.operations.every(
    ({ outcome }, index) => outcome !== 'ok' || run.operations[index]?.outcome === 'ok',
  );
  if (turns === null || !hasPremise) return null;
  const isSameScene =
    !isChanged(setup) &&
    isSameValue(factsOf(original), factsOf(run)) &&
    !differences.some(
      ({ kind, value }) =>
        kind === 'parameter' && (/^\d/.test(value) || QUANTITY.test(experiment.scene)),
    );
  return {
    run,
    experiment: {
      ...experiment,
      ...(isChanged(setup) && { answer: () => null }),
      turns,
      scene: isSameScene ? experiment.scene : describeScene(run),
    },
  };
};

/**
 * Sets up an experiment with a scenario's settings, applying its actions to the servers with the same roles. Returns
 * null if it cannot run with those settings.
 */
export const adaptExperiment = (
  protocol: Protocol,
  experiment: FreePlayExperiment,
  scenario: Scenario,
): AdaptedExperiment | null => {
  const label = labelExperiment(scenario, experiment);
  const own = originalSetupOfExperiment(protocol, experiment);
  const differences = settingDifferencesOf(protocol, scenario, own);
  if (differences.length === 0) {
    const run = setUpExperiment(protocol, experiment);
    run.annotate(label);
    return { experiment, run };
  }
  const clients = scenario.clients
    .filter(({ byHand }) => !byHand)
    .map(({ workload, ...client }) => client);
  try {
    const setup = changeSetup(
      protocol,
      { ...scenarioWithoutActions(scenario), ...label },
      { clients },
    );
    // Compare the regions again without the clients that were added during the run. Such a client has a region, but
    // does not count as a change of placement.
    const isMoved = settingDifferencesOf(protocol, setup, own).some(({ id }) => id === 'regions');
    if (
      differences.some(
        (each) =>
          isSettingRequiredByExperiment(experiment, each) && (each.id !== 'regions' || isMoved),
      )
    )
      return null;
    return adaptByRole(protocol, experiment, setup, differences);
  } catch (error) {
    if (error instanceof InvariantError || error instanceof ScenarioError) return null;
    throw error;
  }
};
