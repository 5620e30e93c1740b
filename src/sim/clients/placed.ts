import type { NodeId } from '../data/identifiers.ts';

/** A server that a placed client could ask, and why it skips that server, if it does. Only revision 1 of the engine skips a paused one. */
export interface CandidateServer {
  readonly server: NodeId;
  readonly reason?: 'down' | 'cut-off' | 'paused' | undefined;
}

/** A server that a placed client did not ask, which saved it a timeout. */
export interface Skip extends CandidateServer {
  readonly reason: NonNullable<CandidateServer['reason']>;
}

/** The server that a placed client asks, if it can reach any, and those that it skips on the way. */
export interface ChosenServer {
  readonly target: NodeId | undefined;
  readonly skipped: readonly CandidateServer[];
}

const choose = (order: readonly CandidateServer[], target: NodeId | undefined): ChosenServer => {
  const index = order.findIndex(({ server }) => server === target);
  return { target, skipped: order.slice(0, Math.max(0, index)) };
};

/** Chooses the server to which the client was last redirected, or else the nearest. */
export const chooseFirst = (
  nearest: readonly CandidateServer[],
  route: NodeId | undefined,
): ChosenServer => {
  const order = [...nearest.filter(({ server }) => server === route), ...nearest];
  return choose(order, order.find(({ reason }) => !reason)?.server);
};

/** Chooses the next nearest server after a failed attempt, and the nearest again after the last. */
export const chooseNext = (
  nearest: readonly CandidateServer[],
  last: NodeId,
  attempts: number,
): ChosenServer => {
  const usable = nearest.flatMap(({ reason, server }) => (reason ? [] : server));
  const index = usable.indexOf(last) + 1;
  // If the last server has failed since, a redirect to it may have cost two attempts.
  const target = usable[(index || Math.floor(attempts / 2)) % usable.length];
  const start = nearest.findIndex(({ server }) => server === last) + 1;
  return choose(index ? [...nearest.slice(start), ...nearest] : [], target);
};

/** Adds skipped servers to those of an operation, each once. */
export const addSkips = (
  known: readonly Skip[] | undefined,
  skipped: readonly CandidateServer[] = [],
): { readonly skips?: readonly Skip[] } => {
  const skips = [...(known ?? [])];
  for (const { reason, server } of skipped)
    if (reason && skips.every((each) => each.server !== server)) skips.push({ server, reason });
  return skips.length > 0 ? { skips } : {};
};
