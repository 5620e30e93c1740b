/** The role plays, in the order in which they are offered. `loadRolePlay` loads one. */
export const ROLE_PLAYS = [
  { protocol: 'raft', title: 'Raft' },
  { protocol: 'paxos', title: 'Paxos' },
  { protocol: 'two-phase-commit', title: 'Two-phase commit' },
  { protocol: 'primary-backup', title: 'Primary/backup' },
  { protocol: 'abd', title: 'ABD' },
  { protocol: 'dynamo', title: 'Dynamo' },
  { protocol: 'mutual-exclusion', title: 'Ricart–Agrawala' },
  { protocol: 'causal-broadcast', title: 'Causal broadcast' },
  { protocol: 'leader-election', title: 'Leader election' },
  { protocol: 'snapshot', title: 'Chandy–Lamport' },
] as const;

/** Returns whether the protocol with this ID has a role play. */
export const hasRolePlay = (id: string): id is (typeof ROLE_PLAYS)[number]['protocol'] =>
  ROLE_PLAYS.some(({ protocol }) => protocol === id);
