import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { ReplayableTimedAction } from './replay.ts';

const STATUS_CHANGES: readonly Intervention['kind'][] = ['kill', 'restart', 'pause', 'resume'];

const sideOf = (groups: readonly (readonly NodeId[])[], node: NodeId): number =>
  groups.findIndex((group) => group.includes(node));

/** Whether a `later` intervention sets the status of the server or link that `fault` has broken. */
const resets = (later: Intervention, fault: Intervention): boolean => {
  if (fault.kind === 'kill' || fault.kind === 'pause')
    return STATUS_CHANGES.includes(later.kind) && 'node' in later && later.node === fault.node;
  if (fault.kind !== 'cut' && fault.kind !== 'partition') return false;
  // A partition also heals the links within each of its sides.
  if (later.kind === 'heal' || later.kind === 'partition') return true;
  if (later.kind !== 'cut' && later.kind !== 'mend') return false;
  return fault.kind === 'cut'
    ? later.from === fault.from && later.to === fault.to
    : sideOf(fault.groups, later.from) !== sideOf(fault.groups, later.to);
};

/**
 * Whether `action` would repeat or repair a fault that is moved ahead of it. In "crash n1, restart n1, crash n1",
 * moving the last crash to the front would let the restart undo it, so the other two actions are left out.
 */
export const repeatsOrRepairsMovedFault = (
  action: ReplayableTimedAction,
  moved: ReplayableTimedAction,
): boolean =>
  moved.kind === 'fault' &&
  action.kind !== 'request' &&
  action.atMicros > moved.atMicros &&
  action.steps.some((step) =>
    moved.steps.some((fault) => resets(step.intervention, fault.intervention)),
  );
