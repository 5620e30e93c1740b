import type { NodeId } from '../../sim/data/identifiers.ts';
import type { NodeDescription } from '../../sim/protocol/descriptions.ts';
import type { Run } from '../../sim/run/run.ts';
import { serverIds } from '../../sim/world/nodes.ts';

/**
 * Returns the cluster's voters, or undefined if its membership is fixed. A removed server may never learn of
 * its removal, so the latest leader's configuration counts, or else that of the server that has committed most.
 */
export const currentMembers = (
  servers: readonly NodeDescription[],
): readonly NodeId[] | undefined => {
  const leaders = servers.filter(({ leads }) => leads);
  const [best] =
    leaders.length > 0
      ? leaders.toSorted((one, other) => (other.epoch ?? 0) - (one.epoch ?? 0))
      : servers.toSorted((one, other) => other.committedLength - one.committedLength);
  return best?.members?.length ? best.members : undefined;
};

/**
 * Says why a server is outside the cluster's configuration. It is `joining` if the latest change of members includes
 * it, or if it has never been a member, and otherwise `removed`.
 */
export const nonMemberStatusOf = (
  { operations, scenario }: Pick<Run, 'operations' | 'scenario'>,
  id: NodeId,
): 'joining' | 'removed' => {
  const changes = operations.flatMap(({ operation, outcome }) =>
    operation.kind === 'administer' &&
    operation.action.kind === 'changeMembers' &&
    outcome !== 'fail'
      ? { isDone: outcome === 'ok', hasServer: operation.action.members.includes(id) }
      : [],
  );
  const founders = serverIds(scenario).slice(
    0,
    Number(scenario.parameters?.['founders']) || undefined,
  );
  const wasMember =
    founders.includes(id) || changes.some(({ hasServer, isDone }) => hasServer && isDone);
  return wasMember && !changes.at(-1)?.hasServer ? 'removed' : 'joining';
};
