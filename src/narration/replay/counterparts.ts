import { groupBy } from '../../check/replicas/difference.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { namedIn } from '../../sim/scenario/intervention.ts';
import type { ServerRoleAtMoment } from './roles.ts';
import type { InterventionsWithRoles, ReplayableIntervention } from './step.ts';

/**
 * Maps each server of a replay to the original server whose part it plays. If several play the same part, the closest
 * match comes first.
 */
export type ReplayServerMapping = ReadonlyMap<NodeId, NodeId>;

/**
 * Returns a key for what an action's steps do to a server. It is equal for servers that are treated alike, and empty
 * for those that the steps leave alone.
 */
const treatmentOf = (steps: readonly ReplayableIntervention[], id: NodeId): string =>
  [
    ...new Set(
      steps.flatMap(({ intervention }) => {
        const index =
          intervention.kind === 'partition'
            ? intervention.groups.findIndex((group) => group.includes(id))
            : namedIn(intervention).indexOf(id);
        return index < 0
          ? []
          : `${intervention.kind} ${intervention.kind === 'betray' ? Math.min(index, 1) : index}`;
      }),
    ),
  ]
    .sort()
    .join();

/**
 * Chooses which original server each of `size` servers will play. Every kind of treatment (see `treatmentOf`) keeps at
 * least one server, and the sides of a partition keep their proportions. Any additional servers are treated as most of
 * the others were.
 */
const chooseOriginals = (
  { roles, steps }: InterventionsWithRoles,
  size: number,
): readonly ServerRoleAtMoment[] => {
  const isTreated = ([first]: readonly ServerRoleAtMoment[]): number =>
    Number(treatmentOf(steps, first?.id ?? '') !== '');
  const isTarget = ({ id }: ServerRoleAtMoment): boolean =>
    steps.some(({ intervention }) => 'node' in intervention && intervention.node === id);
  const isSpecial = ({ leads, status }: ServerRoleAtMoment): number =>
    Number(leads || status !== 'up');
  const groups = groupBy(roles, ({ id }) => treatmentOf(steps, id))
    .map((group) => group.toSorted((a, b) => isSpecial(b) - isSpecial(a)))
    .sort((a, b) => isTreated(b) - isTreated(a));
  const others = groups
    .filter((group) => !group.some(isTarget))
    .sort((a, b) => b.length - a.length);
  const isPartition = steps.some(({ intervention }) => intervention.kind === 'partition');
  const growing = others.filter((group, index) => index === 0 || (isPartition && group.length > 1));
  return groups
    .flatMap((group) =>
      Array.from({ length: growing.includes(group) ? size : group.length }, (_, index) => ({
        role: group[index] ?? group.at(-1),
        rank: group.some(isTarget) ? -1 : index && (index + 0.5) / group.length,
      })),
    )
    .sort((a, b) => a.rank - b.rank)
    .slice(0, size)
    .flatMap(({ role }) => role ?? []);
};

/**
 * Whether an action hits whole regions that the replay also has, so that servers should be matched by region. The crash
 * of a single server is matched by role instead, even if it is alone in its region.
 */
const hitsRegions = (
  { roles: originals, steps }: InterventionsWithRoles,
  roles: readonly ServerRoleAtMoment[],
): boolean => {
  const listRegions = (some: readonly ServerRoleAtMoment[]): string =>
    some
      .map(({ region }) => region)
      .sort()
      .join();
  const treatments = originals.map(({ id }) => treatmentOf(steps, id));
  return (
    listRegions(originals) === listRegions(roles) &&
    (treatments.filter(Boolean).length > 1 ||
      treatments.some((each) => each.startsWith('partition'))) &&
    groupBy(originals, ({ region }) => region ?? '').every(
      (group) => new Set(group.map(({ id }) => treatmentOf(steps, id))).size === 1,
    )
  );
};

/** Matches the servers of a replay to those of an action, by role. Ties keep the matches of the previous action. */
export const matchReplayServersByRole = (
  action: InterventionsWithRoles,
  roles: readonly ServerRoleAtMoment[],
  previous: ReplayServerMapping,
): ReplayServerMapping => {
  const isResized = roles.length !== action.roles.length;
  const sides = new Map(action.roles.map(({ id, side }) => [id, side]));
  const isSplit = new Set(sides.values()).size > 1;
  const isByRegion = hitsRegions(action, roles);
  const similarity = (original: ServerRoleAtMoment, role: ServerRoleAtMoment): number => {
    const played = previous.get(role.id) ?? role.id;
    // Each test outweighs all later ones together.
    return [
      isByRegion && role.region === original.region,
      role.status === original.status,
      original.status !== 'up' && played === original.id,
      isSplit && sides.get(played) === original.side,
      role.leads === original.leads,
      role.isActor && original.isActor,
      role.name === original.name,
      role.isActor === original.isActor,
      isResized && role.isReceiver === original.isReceiver,
      isResized && role.value === original.value,
      played === original.id,
      role.id === original.id,
    ].reduce((score, isAlike) => 2 * score + Number(isAlike), 0);
  };
  const counterparts = new Map<NodeId, NodeId>();
  for (const original of chooseOriginals(action, roles.length)) {
    const free = roles.filter(({ id }) => !counterparts.has(id));
    const scores = free.map((role) => similarity(original, role));
    const best = free[scores.indexOf(Math.max(...scores))];
    if (best !== undefined) counterparts.set(best.id, original.id);
  }
  return counterparts;
};
