import { ScenarioError, type ScenarioProblem } from '../scenario/errors.ts';
import { type Intervention, isDestruction } from '../scenario/intervention.ts';
import { applyIntervention, type InterventionResult } from './interventions.ts';
import type { ResolvedIntervention } from './selectors.ts';
import { getNode, type PlacedEntry, type WorldState } from './state.ts';

type StepResult = InterventionResult & { readonly skipped?: string };

/** The errors that depend on how the run went, and that a protocol correction can therefore cause. */
const RUN_DEPENDENT: readonly ScenarioProblem[] = [
  'unknown-message',
  'unknown-timer',
  'wrong-state',
];

const skip = (reason: string): StepResult => ({ node: null, destroyed: [], skipped: reason });

const unmatchedReason = ({ met }: ResolvedIntervention): string => {
  const name = Object.keys(met).find((selector) => met[selector]?.length === 0);
  if (name === 'leader') return 'There is no leader at that time.';
  return name === undefined
    ? 'The step needs a single node.'
    : `Nothing matches "${name}" at that time.`;
};

/** Returns why a step cannot change its node, or null if it can. */
const redundancyOf = (world: WorldState, intervention: Intervention): string | null => {
  if (['deliverAll', 'awaitTimer'].includes(intervention.kind) && !world.standstill)
    return 'Time is not held.';
  if (!('node' in intervention)) return null;
  const { kind, node } = intervention;
  const { isDestroyed, status } = getNode(world, node) ?? {};
  if (isDestroyed && kind !== 'removeNode') return `${node} has been destroyed.`;
  if (isDestruction(intervention)) return null;
  if (['kill', 'pause', 'processEvent', 'corrupt'].includes(kind) && status === 'down')
    return `${node} has already crashed.`;
  if (kind === 'pause' && status === 'paused') return `${node} is already paused.`;
  if (kind === 'loseUnsynced' && getNode(world, node)?.writes.length === 0)
    return `${node} has no disk write in progress.`;
  if (kind === 'restart' && status !== 'down') return `${node} has not crashed.`;
  return kind === 'resume' && status !== 'paused' ? `${node} is not paused.` : null;
};

/**
 * Applies a script step, or returns why it was skipped. A step that names a missing message or timer is a
 * mistake and throws, unless the script was recorded before a correction of the protocol.
 */
export const applyOrSkip = (
  world: WorldState,
  placed: PlacedEntry,
  resolved: ResolvedIntervention | null,
): StepResult => {
  if (resolved?.intervention === null) return skip(unmatchedReason(resolved));
  const skipped = redundancyOf(world, placed.entry.intervention);
  try {
    return { ...applyIntervention(world, placed), ...(skipped !== null && { skipped }) };
  } catch (error) {
    const { protocol, scenario } = world;
    const isOutdated =
      scenario.revision !== undefined && scenario.revision < (protocol.revision ?? 1);
    if (isOutdated && error instanceof ScenarioError && RUN_DEPENDENT.includes(error.problem))
      return skip(error.what);
    throw error;
  }
};
