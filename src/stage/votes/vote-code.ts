import type { SessionState } from '../../session/state.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

type VoteCode = typeof import('./vote-extras.ts');

const cache = new WeakMap<Protocol, VoteCode>();

/** Returns the code that draws votes, if a session's protocol has an election and both have loaded. */
export const voteCodeOf = ({ run }: Pick<SessionState, 'run'>): VoteCode | undefined =>
  run ? cache.get(run.protocol) : undefined;

/** Loads a protocol's election and the code that draws it. */
export const loadVoteCode = async (protocol: Protocol): Promise<void> => {
  const code = await import('./vote-extras.ts');
  await code.loadElection(protocol);
  cache.set(protocol, code);
};
