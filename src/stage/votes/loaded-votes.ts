import { LoadCache } from '../../sim/data/load-cache.ts';
import type { Election } from '../../sim/protocol/election.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

interface LoadedVotes {
  readonly election: Election | undefined;
  /**
   * The module that draws votes. That module imports this one, so its type is `unknown` here, and only `vote-code.ts`
   * names it.
   */
  readonly code: unknown;
}

/** The elections that have loaded. */
export const loadedElectionCache = new LoadCache<Protocol, LoadedVotes>();

/** Returns a protocol's election, if it has one and that has loaded. */
export const loadedElection = (protocol: Protocol): Election | undefined =>
  loadedElectionCache.entries.get(protocol)?.election;
