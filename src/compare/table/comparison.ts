import type { Micros } from '../../sim/data/time.ts';
import type { ClaimSource, ComparisonRow, Deployment } from '../../sim/protocol/evaluation.ts';
import type { SharedConditions } from '../runs/setup.ts';
import type { ComparedProtocol, Limit } from './compared-protocol.ts';
import type { Spread } from './tally.ts';

/** An inclusive range of seeds. */
export interface Seeds {
  readonly first: number;
  readonly last: number;
}

/** The specification of a comparison. It is plain data and determines the result. */
export interface ComparisonSpec extends SharedConditions {
  readonly contenders: readonly ComparedProtocol[];
  readonly seeds: Seeds;
  /** Skips the load test. */
  readonly isBrief?: true;
}

/** A reference to a time in one run. */
export interface RunReference {
  readonly seed: number;
  readonly atMicros: Micros;
  /** The run is a load test. */
  readonly isSaturated?: true;
}

/** The rows of the table, in order. */
export const measures: readonly {
  readonly id: ComparisonRow;
  readonly title: string;
  readonly explanation: string;
}[] = [
  {
    id: 'consistency',
    title: 'Consistency',
    explanation:
      'First the strongest guarantee under these faults, then what the runs showed. Only the guarantee says anything about other runs.',
  },
  {
    id: 'lostWrites',
    title: 'Acknowledged writes lost',
    explanation:
      'Whether the protocol rules out the loss of an acknowledged write, then the runs that lost at least one. A write that a concurrent write overwrites is not counted.',
  },
  {
    id: 'blocked',
    title: 'Unable to write during the fault',
    explanation: 'Clients that completed no write between one second after the fault and its end.',
  },
  {
    id: 'withoutWrites',
    title: 'Write outage',
    explanation:
      'The longest time without a successful write in which most clients had a request fail or time out.',
  },
  {
    id: 'withoutReads',
    title: 'Read outage',
    explanation:
      'The longest time without a successful read in which most clients had a request fail or time out.',
  },
  {
    id: 'inDoubt',
    title: 'Time in doubt',
    explanation:
      'The longest time that the median participant held its locks after voting yes, waiting for the outcome.',
  },
  {
    id: 'writeLatency',
    title: 'Write latency, p50 · p95 · p99',
    explanation: 'From request to reply, including retries. Only successful writes count.',
  },
  {
    id: 'readLatency',
    title: 'Read latency, p50 · p95 · p99',
    explanation: 'From request to reply, including retries. Only successful reads count.',
  },
  {
    id: 'failedRequests',
    title: 'Failed requests',
    explanation:
      'Requests that were rejected, aborted or never answered. The latencies above exclude them.',
  },
  {
    id: 'throughput',
    title: 'Successful requests per second',
    explanation: 'Under the story’s workload. A client skips requests while it waits for a reply.',
  },
  {
    id: 'saturation',
    title: 'Writes per second under load',
    explanation:
      'A separate run without faults: 16 closed-loop writers on a fast network. A server spends 0.2 ms of CPU time per message sent or received, and 0.5 ms per write request.',
  },
  {
    id: 'severalKeys',
    title: 'Multi-key transactions',
    explanation: 'Whether this implementation can write several keys atomically.',
  },
  {
    id: 'writeMessages',
    title: 'Messages per write',
    explanation:
      'Messages between servers that a write causes. If they cannot be traced to its request, all traffic is divided by the number of writes.',
  },
  {
    id: 'writeDelays',
    title: 'Message delays per write',
    explanation:
      'The length of the chain of messages from the request to the reply, including both.',
  },
  {
    id: 'readMessages',
    title: 'Messages per read',
    explanation: 'Messages between servers that a read causes.',
  },
  {
    id: 'readDelays',
    title: 'Message delays per read',
    explanation:
      'The length of the chain of messages from the request to the reply, including both.',
  },
  {
    id: 'forcedWrites',
    title: 'Disk writes per write',
    explanation: 'Disk writes on all servers together.',
  },
  {
    id: 'apart',
    title: 'Convergence time',
    explanation:
      'From the repair of the fault until all replicas are equal for the first time. Without a repair, from the end of the workload.',
  },
  {
    id: 'states',
    title: 'Distinct replica states',
    explanation:
      'The largest number of different states that running replicas had at the same time.',
  },
];

/** The number of runs in which a property held, was violated, or did not apply. */
export interface VerdictCount {
  readonly verdict: string;
  readonly title: string;
  readonly held: number;
  readonly broken: number;
  readonly silent: number;
}

/** A cell with the distribution of a number. */
export interface NumberCell {
  readonly kind: 'number';
  /** With `flag`, each run contributes 0 or 1. */
  readonly unit: 'micros' | 'count' | 'a second' | 'percent' | 'flag';
  /** Whether each run or each operation contributes one number. */
  readonly of: 'runs' | 'operations';
  readonly spread: Spread;
  /** The value that means the fault had no effect, if there is one. */
  readonly usual: number | null;
  readonly median: RunReference;
  readonly worst: RunReference;
  /** Set if totals were divided by the number of writes. */
  readonly isAmortised?: true;
  /** For convergence: the number of runs that ended first and so give a lower bound, if there are any. */
  readonly unfinished?: number;
  /** For lost writes: the number of runs that could not be judged and are not in `spread`, if there are any. */
  readonly unjudged?: number;
  /** For lost writes: whether the protocol rules them out under the story's faults. */
  readonly guaranteed?: boolean;
  /** For lost writes: set if the protocol says nothing about them, which is not an admission. */
  readonly isUndeclared?: true;
}

/** A cell with the consistency models and invariants that held. */
export interface ConsistencyCell {
  readonly kind: 'consistency';
  /**
   * The strongest guarantees under the story's faults, whatever the runs showed: one consistency model, or
   * several session guarantees. Without a guaranteed model for reads it is `atomic`, `invariants` or empty.
   */
  readonly guarantees: readonly string[];
  /** Set if the protocol guarantees convergence through properties of its own. */
  readonly converges?: true;
  /** Set if it neither guarantees nor disclaims any model for its reads. */
  readonly isUndeclared?: true;
  /** The strongest model that held in every run. */
  readonly held: string | null;
  /** Whether the protocol guarantees `held` under the story's faults; without reads, atomicity or else all of its invariants. */
  readonly guaranteed: boolean;
  /** The weakest model that a run violated. */
  readonly broke: string | null;
  /** Every model, from strong to weak. */
  readonly counts: readonly VerdictCount[];
  /** The protocol's own properties. */
  readonly promises: readonly VerdictCount[];
  /** The first of its invariants that a run violated. Durability and availability have their own rows. */
  readonly brokenPromise: VerdictCount | null;
  /** A run with the violation, or any run if there is none. */
  readonly shown: RunReference;
}

/** One cell of the table. */
export type ComparisonCell =
  | { readonly kind: 'pending' }
  /** The row does not apply to this protocol or story. */
  | { readonly kind: 'none'; readonly reason: string }
  | NumberCell
  | ConsistencyCell
  | {
      readonly kind: 'answer';
      readonly text: string;
      readonly is: 'good' | 'fair' | 'poor';
      readonly shown: RunReference;
    };

/** A textbook claim, checked against the runs. */
export interface CheckedClaim {
  readonly says: string;
  readonly source: ClaimSource;
  /** Null if runs cannot contradict the claim. */
  readonly agrees: boolean | null;
  /** The reason for a disagreement. */
  readonly why: string | null;
}

/** One protocol's column. */
export interface ComparisonColumn {
  readonly contender: ComparedProtocol;
  /** The protocol's name, with the user's changes. */
  readonly title: string;
  /** Null if the protocol does not describe itself. */
  readonly deployment: Deployment | null;
  /** The protocol's and the clients' timeouts, such as `election 150 ms to 300 ms`. */
  readonly timeouts: readonly string[];
  readonly limits: readonly Limit[];
  /** The number of finished runs of the story. */
  readonly runs: number;
  /** Seeds that could not be run, with the reason. */
  readonly problems: readonly { readonly seed: number; readonly sentence: string }[];
  readonly cells: Readonly<Record<ComparisonRow, ComparisonCell>>;
  readonly books: Readonly<Partial<Record<ComparisonRow, CheckedClaim>>>;
}

/** The partial or final result of a comparison. */
export interface ProtocolComparison {
  readonly order: ComparisonSpec;
  readonly title: string;
  readonly sentence: string;
  readonly takeaway: string;
  /** Finished runs, and all runs. */
  readonly done: number;
  readonly total: number;
  readonly columns: readonly ComparisonColumn[];
}
