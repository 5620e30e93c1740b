import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import type { MultiRaft, On } from '../algorithm/state.ts';

const followersPromoteThemselves = (protocol: Protocol): Run =>
  storyRun(
    mutantOf<MultiRaft>(protocol, 'heartbeats', ({ state }) => {
      state.rafts = new Map(
        [...state.rafts].map(([group, raft]) => [group, { ...raft, role: 'leader' }]),
      );
    }),
    '# Followers lead without an election (ends 125 ms)\nwith even, nodes 3, groups 1',
  );

const serversNeverVote = (protocol: Protocol): Run =>
  storyRun(
    mutantOf<MultiRaft, On<'raft'>>(protocol, 'raft', (_, { message }, original) => {
      if (message.message.type !== 'requestVote') original();
    }),
    '# Servers ignore RequestVote (ends 3 s)\nwith even, nodes 3, groups 1',
  );

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { badNetworks: [5_550_001, 5_550_004], usualWalks: [103] },
  witnesses: {
    'multi-raft/election-safety': followersPromoteThemselves,
    'multi-raft/liveness': serversNeverVote,
  },
};
