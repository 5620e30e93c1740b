import type { ClusterView, Fate, NodeId } from '../../../kit/internal.ts';

/** Returns the servers whose state passes a test, including those that are down. */
export const serversWhere = <Server>(
  { servers }: Pick<ClusterView<Server>, 'servers'>,
  test: (state: Server) => boolean,
): readonly NodeId[] => servers.filter(({ state }) => test(state)).map(({ id }) => id);

/** States the result of a write or broadcast that takes effect at each server on arrival, without a quorum. */
export const reachOf = (
  { world }: Pick<ClusterView, 'world'>,
  word: 'Delivered' | 'Replicated',
  holders: readonly NodeId[],
  missing: readonly NodeId[],
): Pick<Fate, 'effect' | 'holders' | 'label' | 'missing'> => {
  if (holders.length === 0) return { effect: 'lost', label: 'Lost', holders };
  const isRunning = (id: NodeId): boolean => world.node(id).status !== 'down';
  const extent = holders.some(isRunning) ? 'Partly' : 'Not';
  // A broadcast is owed only to correct servers, but a replica that is down still lacks its copy.
  const isPartial = word === 'Replicated' ? missing.length > 0 : missing.some(isRunning);
  const whole = word === 'Replicated' && holders.length === 1 ? 'Stored' : word;
  const label = isPartial ? `${extent} ${word.toLowerCase()}` : whole;
  return { effect: 'done', label, holders, missing };
};

/** The result of a write whose value another has replaced. */
export const OVERWRITTEN = { effect: 'superseded', label: 'Overwritten' } as const;

/** Returns the verb for a write's loss, which lies in the future while a client can read it from a server that is not down. */
export const tenseOfLoss = (
  { world }: Pick<ClusterView, 'world'>,
  holders: readonly NodeId[],
): 'is' | 'will be' => (holders.some((id) => world.node(id).status !== 'down') ? 'will be' : 'is');
