import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';

/** Protocols of one kind. */
export interface ProtocolFamily {
  readonly name: string;
  /** The problem that the family's protocols solve, as a question. It is empty for a family that is not in `LEVELS`. */
  readonly problem: string;
  readonly protocols: readonly CatalogueProtocol[];
}

/** Families of similar difficulty. */
export interface DifficultyLevel {
  readonly title: string;
  readonly families: readonly ProtocolFamily[];
}

/** The families from simple to advanced, each with the problem that it solves. */
const LEVELS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Foundations: {
    Impossibility: 'What can two nodes agree on if messages can be lost?',
    'Failure detection': 'Has a silent node crashed, or is it only slow?',
    Coordination: 'How do nodes elect a leader, share a lock or record a global state?',
  },
  Replication: {
    'Replication patterns': 'Which replica takes a write, and how do the others learn of it?',
    'Quorum registers': 'How can reads see the latest write without a leader?',
    'Distributed hash tables': 'How does a node find a key without knowing every other node?',
    Epidemics: 'How does an update reach every node of a large cluster?',
  },
  'Ordering and convergence': {
    'Causal consistency': 'How do replicas show every cause before its effect?',
    Convergence: 'Which updates can be merged without coordination?',
    'Transaction isolation': 'How do concurrent transactions appear to run one at a time?',
    'Broadcast and groups': 'How do members agree on messages while the group changes?',
  },
  Agreement: {
    'Atomic commitment': 'How does a transaction commit on every node or on none?',
    Consensus: 'How do nodes agree on a value or a log although some crash?',
  },
  'Byzantine faults': {
    'Byzantine agreement': 'How do honest nodes agree although others lie?',
    Blockchains: 'How do nodes agree if anyone can join?',
  },
};

/** The order in which to learn the protocols of a family. Others follow in library order. */
const LEARNING_ORDER: readonly string[] = [
  ...['leader-election', 'mutual-exclusion', 'leases', 'clock-sync', 'messages', 'snapshot'],
  ...['send-to-all', 'primary-backup', 'chain-replication', 'cache-consistency', 'multi-master'],
  ...['causal-broadcast', 'session-guarantees', 'cops', 'chain-reaction'],
  ...['paxos', 'multi-paxos', 'raft', 'viewstamped-replication', 'zab', 'multi-raft'],
  ...['byzantine-generals', 'bracha-broadcast', 'pbft'],
];

const rankOf = ({ id }: CatalogueProtocol): number =>
  LEARNING_ORDER.includes(id) ? LEARNING_ORDER.indexOf(id) : LEARNING_ORDER.length;

/** Groups protocols by family and families by level. Unknown families, such as a site's own, come first. */
export const groupByLevel = (
  catalogue: readonly CatalogueProtocol[],
): readonly DifficultyLevel[] => {
  const known = Object.values(LEVELS).flatMap((problems) => Object.keys(problems));
  const unknown = catalogue.filter(({ family }) => !known.includes(family));
  const levels = {
    'On this site': Object.fromEntries(unknown.map(({ family }) => [family, ''])),
    ...LEVELS,
  };
  return Object.entries(levels)
    .map(([title, problems]) => ({
      title,
      families: Object.entries(problems)
        .map(([name, problem]) => ({
          name,
          problem,
          protocols: catalogue
            .filter(({ family }) => family === name)
            .toSorted((one, other) => rankOf(one) - rankOf(other)),
        }))
        .filter(({ protocols }) => protocols.length > 0),
    }))
    .filter(({ families }) => families.length > 0);
};

/** Groups protocols by family, from simple to advanced. */
export const groupByFamily = (catalogue: readonly CatalogueProtocol[]): readonly ProtocolFamily[] =>
  groupByLevel(catalogue).flatMap(({ families }) => families);
