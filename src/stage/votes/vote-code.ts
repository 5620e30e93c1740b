import type { SessionState } from '../../session/state.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { loadedElectionCache } from './loaded-votes.ts';

type VoteCode = typeof import('./vote-extras.ts');

/** Returns the code that draws votes, if a session's protocol has an election and both have loaded. */
export const voteDrawingModuleOf = ({ run }: Pick<SessionState, 'run'>): VoteCode | undefined =>
  run ? (loadedElectionCache.entries.get(run.protocol)?.code as VoteCode | undefined) : undefined;

/** Loads a protocol's election and the code that draws it. */
export const loadVoteDrawingModule = async (protocol: Protocol): Promise<void> => {
  const [code, loaded] = await Promise.all([import('./vote-extras.ts'), protocol.loadElection?.()]);
  loadedElectionCache.entries.set(protocol, { code, election: loaded?.election });
};
