/** A classic protocol as one short XState machine, which a student can edit. */
export interface ShortMachine {
  /** The name of its file in `src/examples/machines`. */
  readonly name: string;
  readonly title: string;
  /** What it shows, in one short line. */
  readonly summary: string;
  /** The built-in protocol whose Algorithm tab links to it. */
  readonly builtInId?: string;
}

/** The short machines, from the simplest to the hardest. */
export const SHORT_MACHINES: readonly ShortMachine[] = [
  {
    name: 'primary-backup',
    title: 'Primary/backup',
    summary: 'A backup takes over',
    builtInId: 'primary-backup',
  },
  { name: 'counter', title: 'G-counter', summary: 'Replicas merge by gossip', builtInId: 'crdt' },
  {
    name: 'bully',
    title: 'Bully election',
    summary: 'The highest running server leads',
    builtInId: 'leader-election',
  },
  { name: 'raft-election', title: 'Raft’s election', summary: 'One vote in each term' },
  {
    name: 'two-phase-commit',
    title: 'Two-phase commit',
    summary: 'Votes, a log and recovery',
    builtInId: 'two-phase-commit',
  },
  { name: 'abd', title: 'ABD register', summary: 'Two quorums for each request', builtInId: 'abd' },
  {
    name: 'paxos',
    title: 'Paxos',
    summary: 'Rival proposers choose one value',
    builtInId: 'paxos',
  },
  {
    name: 'raft',
    title: 'Raft with a log',
    summary: 'Replication and the commit rule',
    builtInId: 'raft',
  },
];

/** Returns the address that opens a short machine in the editor. */
export const shortMachineAddress = ({ name }: ShortMachine): string => `#/write?open=${name}`;
