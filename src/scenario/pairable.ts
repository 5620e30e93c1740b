import type { Protocol } from '../sim/protocol/protocol.ts';

/** The protocols that replicate a key at several servers and need no regions. Others with `put` keep it at one, write transactions or mine blocks. */
export const STORES: readonly string[] = [
  'raft',
  'multi-paxos',
  'generalized-paxos',
  'zab',
  'viewstamped-replication',
  'multi-raft',
  'pbft',
  'primary-backup',
  'chain-replication',
  'chain-reaction',
  'send-to-all',
  'virtual-synchrony',
  'abd',
  'dynamo',
  'multi-master',
  'session-guarantees',
  'partial-replication',
  'crdt',
  'gossip',
];

/** Whether a protocol can be paired with the stores. One that runs in the sandbox can if it serves writes and reads. */
export const isStore = ({ code, id, operations }: Protocol): boolean =>
  code ? operations.includes('put') && operations.includes('get') : STORES.includes(id);

/** The atomic commit protocols, and the idea in which each differs. */
export const COMMIT_DESIGNS = [
  { protocol: 'two-phase-commit', title: 'Two-phase commit', idea: 'only the coordinator decides' },
  {
    protocol: 'three-phase-commit',
    title: 'Three-phase commit',
    idea: 'an extra round lets participants decide',
  },
  { protocol: 'paxos-commit', title: 'Paxos Commit', idea: 'a majority stores each vote' },
] as const;

/** Whether a protocol is one of the atomic commit protocols, which can be paired with each other. */
export const isCommitProtocol = (id: string): boolean =>
  COMMIT_DESIGNS.some(({ protocol }) => protocol === id);

/** Whether two different protocols can take the same actions. */
export const canPair = (first: string, second: string): boolean =>
  first !== second &&
  ([first, second].every((id) => STORES.includes(id)) || [first, second].every(isCommitProtocol));

/** Returns the link that opens protocols as a pair, if they are two that can be paired. */
export const findPairAddress = (ids: readonly string[]): string | undefined => {
  const [first = '', second = ''] = ids;
  return ids.length === 2 && canPair(first, second)
    ? `#/${first}/free-play?with=${second}`
    : undefined;
};
