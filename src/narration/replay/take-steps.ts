import { groupBy } from '../../check/replicas/difference.ts';
import { inNodeOrder } from '../../kit/replica/quorum.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { endsRunEarly, ScenarioError } from '../../sim/scenario/errors.ts';
import { type Intervention, namedIn, withNodes } from '../../sim/scenario/intervention.ts';
import { isSelector } from '../../sim/scenario/selector.ts';
import { interventionText } from '../text/interventions.ts';
import type { ReplayServerMapping } from './counterparts.ts';
import type { ServerRoleAtMoment } from './roles.ts';
import {
  type InterventionsWithRoles,
  messagesOfTypeOnLink,
  type ReplayableIntervention,
} from './step.ts';

/** A notice about an action that could not be replayed exactly in another setup. */
export interface UnmatchedReplayAction {
  /** Whether the action was left out, or taken at another phase. */
  readonly kind: 'omitted' | 'moved';
  readonly text: string;
}

/**
 * Returns the interventions that carry out a step in the replay. A step on a link or a message is repeated for each
 * counterpart of its two ends.
 */
const translate = (
  { world }: Run,
  { intervention, message }: ReplayableIntervention,
  counterparts: ReplayServerMapping,
): readonly Intervention[] => {
  const several = (id: NodeId): readonly NodeId[] =>
    isServerId(id)
      ? [...counterparts.keys()].filter((each) => counterparts.get(each) === id)
      : [id].filter(() => id === '*' || isSelector(id) || world.nodeIds.includes(id));
  const one = (id: NodeId): NodeId | null => several(id)[0] ?? null;
  const [sender = '', receiver = ''] = namedIn(intervention);
  const links = several(sender).flatMap((from) => several(receiver).map((to) => ({ from, to })));
  if ('message' in intervention && message)
    return links.flatMap(({ from, to }) => {
      const sent = messagesOfTypeOnLink(world, from, to, message.type)
        .slice(0, message.index + 1)
        .at(-1);
      return sent ? { ...intervention, message: messageIdOf(sent) } : [];
    });
  if (intervention.kind === 'cut' || intervention.kind === 'mend')
    return links.map((link) => ({ ...intervention, ...link }));
  if (intervention.kind === 'addNode')
    return [{ ...intervention, node: `n${world.nodeIds.filter(isServerId).length + 1}` }];
  const renamed = withNodes(intervention, one, several);
  if (renamed?.kind === 'partition' && !isSameValue(renamed, intervention))
    return [
      {
        ...renamed,
        groups: renamed.groups.map((group) =>
          world.nodeIds.filter((id) => group.includes(id)).concat(group.filter(isSelector)),
        ),
      },
    ];
  if (renamed?.kind !== 'operation' || !('action' in renamed.operation))
    return renamed ? [renamed] : [];
  const { action } = renamed.operation;
  const translated = {
    ...action,
    ...('members' in action && { members: inNodeOrder(action.members.flatMap(several)) }),
    ...('to' in action && { to: one(action.to) ?? action.to }),
  };
  return [{ ...renamed, operation: { ...renamed.operation, action: translated } }];
};

/**
 * If a step targets a leader and the replay has no running leader, returns the name of that role. Otherwise returns
 * null.
 */
const findMissingRole = (
  { intervention }: ReplayableIntervention,
  action: InterventionsWithRoles,
  roles: readonly ServerRoleAtMoment[],
): string | null => {
  const target = action.roles.find(({ id }) => 'node' in intervention && id === intervention.node);
  return target?.leads &&
    target.status === 'up' &&
    !roles.some(({ leads, status }) => leads && status === 'up')
    ? target.name.toLowerCase()
    : null;
};

/** Carries out a step. Returns null on success, or else the reason that it is impossible. */
const takeStep = (
  run: Run,
  step: ReplayableIntervention,
  counterparts: ReplayServerMapping,
): string | null => {
  if (!step.isImmediate) run.advanceTo(run.nowMicros);
  const interventions = translate(run, step, counterparts);
  if (interventions.length === 0)
    return step.message ? 'no such message is on its way.' : 'no node has that role in this setup.';
  try {
    for (const each of interventions) run.intervene(each);
    return null;
  } catch (error) {
    if (error instanceof ScenarioError && !endsRunEarly(error)) return error.what;
    throw error;
  }
};

/** Names a step in quotation marks. */
export const quoteInterventionName = ({ intervention }: ReplayableIntervention): string =>
  `“${interventionText(intervention)}”`;

/**
 * Carries out an action's steps, and reports those that were left out. Steps on links or messages are reported only if
 * all of them fail, since a smaller cluster naturally has fewer of those.
 */
export const applyReplayedInterventions = (
  run: Run,
  action: InterventionsWithRoles,
  roles: readonly ServerRoleAtMoment[],
  counterparts: ReplayServerMapping,
): readonly UnmatchedReplayAction[] => {
  const results = action.steps.map((step, index) => {
    const missing = findMissingRole(step, action, roles);
    const { kind } = step.intervention;
    // Consecutive cuts are reported as one group. Cuts with another kind of step between them are separate groups.
    const previous = action.steps.findLastIndex(
      (each, at) => at < index && each.intervention.kind !== kind,
    );
    const gesture = kind === 'cut' || kind === 'mend' ? previous + 1 : index;
    return {
      step,
      group: step.message ? kind : `${gesture}`,
      reason: missing ? `there is no ${missing} at that point.` : takeStep(run, step, counterparts),
    };
  });
  run.advanceTo(run.nowMicros);
  return groupBy(results, ({ group }) => group)
    .filter((group) => group.every(({ reason }) => reason !== null))
    .flatMap((group) => group.slice(0, 1))
    .map(({ reason, step }) => ({
      kind: 'omitted',
      text: `The replay leaves out ${quoteInterventionName(step)}: ${reason}`,
    }));
};
