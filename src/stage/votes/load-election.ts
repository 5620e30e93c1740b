import type { Election } from '../../sim/protocol/election.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

const cache = new WeakMap<Protocol, Election>();

/** Returns a protocol's election, if it has one and that has loaded. */
export const loadedElection = (protocol: Protocol): Election | undefined => cache.get(protocol);

/** Loads a protocol's election, if it has one. */
export const loadElection = async (protocol: Protocol): Promise<void> => {
  const loaded = await protocol.loadElection?.();
  if (loaded) cache.set(protocol, loaded.election);
};
