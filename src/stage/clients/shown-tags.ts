import { loadedReplyTags } from '../../narration/index.ts';
import type { MisleadingReplyTag } from '../../narration/results.ts';
import type { ShownViolationMark } from '../../session/state.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import type { StageViewModel } from '../stage-view.ts';

const cache = new WeakMap<StageViewModel, ReturnType<typeof loadedReplyTags>>();

/** Returns the tags, such as "stale" or "lost", of the requests that the clients' cards show. */
export const shownReplyTags = (
  run: Run,
  view: StageViewModel,
): ReturnType<typeof loadedReplyTags> => {
  const tags =
    cache.get(view) ??
    loadedReplyTags(
      run,
      [...view.clients.values()].flatMap(({ screen }) => screen?.last ?? []),
    );
  cache.set(view, tags);
  return tags;
};

/**
 * Returns a client's tag, or undefined if its card is framed as evidence of a violation whose label says the same or
 * something more serious.
 */
export const tagUnlessViolationRepeatsIt = (
  tag: MisleadingReplyTag | undefined,
  client: NodeId,
  harm: ShownViolationMark | null,
): MisleadingReplyTag | undefined => {
  if (!tag || !harm?.evidence?.some(({ node }) => node === client)) return tag;
  if (harm.id === 'no-lost-writes' && (tag.kind === 'lost' || tag.kind === 'discarded'))
    return undefined;
  // Drop a mere caution beside a serious violation. For example, a store may allow stale reads, but not one that misses
  // the client's own write.
  return tag.tone === 'caution' && !harm.isMild ? undefined : tag;
};
