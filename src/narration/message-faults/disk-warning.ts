import { formatDuration, formatServers } from '../../kit/presentation/words.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { hasSlowDisk } from '../../sim/protocol/slow-disks.ts';
import { firstExceededTimeoutOf } from '../dial/limit.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { harmOfClaim } from '../model/harm.ts';

/**
 * After an action that makes disks slow, returns a warning that names the disks whose next write would exceed a
 * timeout. There is no warning if the caption already reports a request or harm.
 */
export const warnOfSlowDisks = (
  { fromEvent, log, world }: Lookahead,
  claims: readonly CaptionClaim[],
): string | undefined => {
  const opening = log.outcomes.findLast(({ action, event }) => action && event < fromEvent);
  const isAboutDisks = opening?.action?.intervention.kind === 'setDisk';
  const hasNews = (claim: CaptionClaim): boolean => Boolean(claim.request || harmOfClaim(claim));
  const slow = world.nodeIds.filter((id) => isServerId(id) && hasSlowDisk(world.node(id)));
  if (!isAboutDisks || slow.length === 0 || claims.some(hasNews)) return undefined;
  const limit = firstExceededTimeoutOf(log.protocol, world.scenario);
  if (limit === undefined) return undefined;
  const longestOf = (id: string): number => world.node(id).disk.latencyMicros[1];
  // Leave out a server that has never used its disk, since it may keep everything in memory.
  const nodes = slow.filter((id) => {
    const { durable, status } = world.node(id);
    return status === 'up' && durable !== null && longestOf(id) >= limit.micros;
  });
  if (nodes.length === 0) return undefined;
  const time = formatDuration(Math.max(...nodes.map(longestOf)));
  return `“${limit.label}” is ${formatDuration(limit.micros)}, but the next disk write on ${formatServers(nodes)} can take ${time}.`;
};
