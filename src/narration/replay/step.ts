import type { WorldView } from '../../sim/protocol/world-view.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { ServerRoleAtMoment } from './roles.ts';

/** One intervention to replay. The servers that it names are replaced by those with the same roles in the replay. */
export interface ReplayableIntervention {
  readonly intervention: Intervention;
  /** True if the step comes before the events that are due at the same instant. */
  readonly isImmediate: boolean;
  /** If the step targets a message: its type, and its index among the messages of that type on the link. */
  readonly message?: { readonly type: string; readonly index: number };
}

/** Simultaneous steps, and the roles that the servers had just before them. */
export interface InterventionsWithRoles {
  readonly roles: readonly ServerRoleAtMoment[];
  readonly steps: readonly ReplayableIntervention[];
}

/** Returns the messages of one type on a link, oldest first. */
export const messagesOfTypeOnLink = (
  world: WorldView,
  from: string,
  to: string,
  type: string,
): readonly MessageInFlight[] =>
  world
    .messages()
    .filter((each) => each.from === from && each.to === to && each.message.type === type)
    .sort((a, b) => a.sequence - b.sequence || a.copy - b.copy);

/**
 * Converts an intervention to a replayable step. `getWorld` returns the world just before it, and is called only if the
 * intervention names a message.
 */
export const toReplayableIntervention = (
  intervention: Intervention,
  getWorld: () => WorldView,
  isImmediate: boolean,
): ReplayableIntervention => {
  const step = { intervention, isImmediate };
  if (!('message' in intervention)) return step;
  const world = getWorld();
  const sent = world.message(intervention.message);
  if (sent === null) return step;
  const { type } = sent.message;
  const alike = messagesOfTypeOnLink(world, sent.from, sent.to, type).map(messageIdOf);
  return { ...step, message: { type, index: alike.indexOf(intervention.message) } };
};
