import { listScriptActions } from '../../narration/moments.ts';
import { parseStoryActions } from '../../narration/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import type { FreePlayExperiment } from '../../sim/protocol/free-play.ts';
import type { Run } from '../../sim/run/run.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { hasTriedMovingAction, type TriedSuggestions } from './tried.ts';

/**
 * Returns an experiment's actions in the default cluster, or none if they do not parse. That error is reported when the
 * experiment starts.
 */
const actionsOf = (
  { protocol }: Run,
  { setup, turns = [] }: FreePlayExperiment,
): readonly Intervention[] => {
  const cluster = { protocol, scenario: freePlayOf(protocol).scenario };
  try {
    return [...setup, ...turns.map(({ action }) => action)].flatMap((step) =>
      typeof step === 'string' ? parseStoryActions(cluster, step) : [],
    );
  } catch (error) {
    if (error instanceof InvariantError) return [];
    throw error;
  }
};

/**
 * Whether an experiment would only repeat a crash that the user has caused, and so need not be offered.
 *
 * An experiment that begins with the crash, such as that of Raft's leader, repeats any crash of that server. One
 * that interrupts a request, such as "Crash the coordinator after the votes", is about the moment. It is a repeat
 * only if the user has also moved their crash, and so has seen every moment.
 */
export const experimentRepeatsUserCrash = (
  run: Run,
  experiment: FreePlayExperiment,
  tried: TriedSuggestions,
): boolean => {
  if (experiment.parameters || experiment.placement) return false;
  const actions = actionsOf(run, experiment).filter(({ kind }) => kind !== 'restart');
  const [crash, ...otherFaults] = actions.filter(({ kind }) => kind !== 'operation');
  if (crash?.kind !== 'kill' || otherFaults.length > 0 || actions.length > 2) return false;
  return listScriptActions(run.protocol, run.scenario).some(
    ({ entries, name }) =>
      entries.some(({ intervention: own }) => own.kind === 'kill' && own.node === crash.node) &&
      (actions[0] === crash || hasTriedMovingAction(tried, run.scenario, name)),
  );
};
