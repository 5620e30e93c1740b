import type { NodeId } from '../../../kit/internal.ts';

/** The first value received from each server. */
export type Votes = Readonly<Record<NodeId, string>>;

/** Returns the servers that voted for a value. */
export const votersFor = (votes: Votes, value: string | undefined): readonly NodeId[] =>
  Object.keys(votes).filter((voter) => votes[voter] === value);

/** Returns the largest f with n > 3f. */
export const byzantineLimit = (servers: number): number => Math.floor((servers - 1) / 3);
