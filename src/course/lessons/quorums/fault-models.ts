import {
  crashChain,
  crashPaxos,
  deceiveBracha,
  partitionPaxos,
  type QuorumTrial,
  silenceBracha,
} from './trials.ts';

/** The largest cluster on the sliders. */
export const MAX_SERVERS = 10;

/** A failure model, its bound, and the runs that test the bound. */
export interface FaultModel {
  readonly title: string;
  readonly bound: string;
  readonly serversNeeded: (f: number) => number;
  readonly minServers: number;
  readonly maxFaults: (n: number) => number;
  /** Explains what follows if a protocol proceeds with n − f servers. */
  readonly explain: (n: number, f: number) => string;
  /** How the protocol in the runs chooses its quorums. */
  readonly note: string;
  readonly trials: (n: number, f: number) => readonly Promise<QuorumTrial>[];
}

const overlapText = (n: number, f: number): string =>
  `A protocol can wait for at most n − f = ${n - f}. Two such quorums ${n > 2 * f ? `share at least n − 2f = ${n - 2 * f}` : 'need not intersect'}`;

/** The failure models, from the mildest to the most severe. */
export const faultModels = {
  'fail-stop': {
    title: 'Fail-stop',
    bound: 'f + 1',
    serversNeeded: (f) => f + 1,
    minServers: 1,
    maxFaults: (n) => n,
    explain: (n, f) =>
      `Crashes are detected reliably, so a write waits for every running replica. ${n > f ? 'Any survivor has all the data.' : 'Here no replica survives.'}`,
    note: 'An extra node, the master, acts as the failure detector and does not fail.',
    trials: (n, f) => [crashChain(n, f)],
  },
  crash: {
    title: 'Crash',
    bound: '2f + 1',
    serversNeeded: (f) => 2 * f + 1,
    minServers: 1,
    maxFaults: (n) => n - 1,
    explain: (n, f) =>
      `${overlapText(n, f)}, so ${n > 2 * f ? 'the second learns what the first decided' : 'they could decide different values'}.`,
    note: 'Paxos always waits for a majority, so beyond the bound it blocks and stays safe.',
    trials: (n, f) => [crashPaxos(n, f), ...(f > 0 ? [partitionPaxos(n, f)] : [])],
  },
  byzantine: {
    title: 'Byzantine',
    bound: '3f + 1',
    serversNeeded: (f) => 3 * f + 1,
    minServers: 3,
    // Disagreement needs two correct servers.
    maxFaults: (n) => n - 2,
    explain: (n, f) =>
      `${overlapText(n, f)}. ${n > 3 * f ? 'That is more than f, so they share a correct server, which never supports two values.' : 'With no correct server in common, they could decide different values.'}`,
    note: 'Reliable broadcast has the same bound as Byzantine consensus. Its quorum size depends only on n, and beyond the bound at least one attack succeeds.',
    trials: (n, f) => [silenceBracha(n, f), ...(f > 0 ? [deceiveBracha(n, f)] : [])],
  },
} as const satisfies Record<string, FaultModel>;

/** The student's choice of failure model, servers and faults. */
export interface QuorumLessonCluster {
  readonly model: keyof typeof faultModels;
  readonly n: number;
  readonly f: number;
}

/** Brings n and f into the range that the model's protocol can run. */
export const clampCluster = ({ model, n, f }: QuorumLessonCluster): QuorumLessonCluster => {
  const { minServers, maxFaults } = faultModels[model];
  const servers = Math.max(n, minServers);
  return { model, n: servers, f: Math.min(f, maxFaults(servers)) };
};

/** Returns each server's part in the worst case, where the quorums are the first and the last n − f. */
export const worstCase = ({ model, n, f }: QuorumLessonCluster) =>
  Array.from({ length: n }, (_, index) => {
    if (model === 'fail-stop') return index < f ? 'crashed' : 'correct';
    const firstLiar = Math.min(f, Math.floor((n - f) / 2));
    if (model === 'byzantine' && index >= firstLiar && index < firstLiar + f) return 'byzantine';
    return index >= f && index < n - f ? 'shared' : 'correct';
  });
