import { isOrdinaryRole } from '../../kit/figures/roles.ts';
import { formatServers } from '../../kit/presentation/words.ts';
import { roleIdOf } from '../../narration/cluster.ts';
import { uncapitalised } from '../../scenario/wording.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { StageViewModel } from '../stage-view.ts';

/** Phrases a role or a temporary state so that it can follow “is”: `the leader`, `in the state “Prepared”`. */
const formatRole = (
  { protocol, summary }: StageViewModel,
  role: string,
  epoch: number | null,
): string => {
  if (roleIdOf(protocol, role) === undefined)
    return isOrdinaryRole(protocol, role)
      ? 'running with no special role'
      : `in the state “${role}”`;
  const alike = summary.servers.filter(
    ({ description, holdings }) =>
      (holdings.role ?? description.role) === role && description.epoch === epoch,
  );
  const isOnly = alike.length === 1 && !isOrdinaryRole(protocol, role);
  return `${isOnly ? 'the' : /^[aeio]/i.test(role) ? 'an' : 'a'} ${uncapitalised(role)}`;
};

const describeReach = ({ sideStatuses }: StageViewModel, id: NodeId): string => {
  const side = sideStatuses.find(({ part }) => part.servers.includes(id));
  if (side === undefined || sideStatuses.length < 2) return '';
  const others = side.part.servers.filter((each) => each !== id);
  return others.length === 0
    ? ', cut off from the other servers'
    : `, on the side of ${formatServers(others)}`;
};

/**
 * Describes a server's state in one sentence. It says only what the stage draws, so it cannot give away the answer to a
 * question.
 */
export const describeServer = (view: StageViewModel, id: NodeId): string | null => {
  const appearance = view.nodes.get(id);
  const server = view.summary.servers.find((each) => each.id === id);
  if (appearance === undefined || server === undefined) return null;
  if (appearance.isDestroyed) return `${id} is destroyed: its disk is gone, and it never restarts.`;
  if (server.hasForgottenCommits)
    return `${id} has crashed and forgotten its commit index, so its entries are hollow, although they are still on its disk and no commit is undone.`;
  if (appearance.status === 'down')
    return `${id} has crashed, and keeps only what it wrote to disk.`;
  if (appearance.status === 'paused')
    return `${id} is paused, so its messages and timers wait until it resumes.`;
  const role = formatRole(view, server.holdings.role ?? server.description.role, appearance.epoch);
  const epoch =
    appearance.epoch === null ? '' : ` in ${view.protocol.epochWord} ${appearance.epoch}`;
  if (appearance.traitor)
    return `${id} is ${role}${epoch}, but is Byzantine: it may lie or stay silent.`;
  if (appearance.isStale)
    return `${id} believes that it is ${role}${epoch}, but too many servers have moved on.`;
  const standing =
    appearance.standing && appearance.standing !== 'voter' ? ` (${appearance.standing})` : '';
  return `${id} is ${role}${standing}${epoch}${describeReach(view, id)}.`;
};
