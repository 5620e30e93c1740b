import { judgeRun } from '../../../check/run/judge-run.ts';
import { isVacuouslyTrue } from '../../../check/run/property-verdict.ts';
import type { Run } from '../../../sim/run/run.ts';
import { runStory } from '../compile-story.ts';

/** A property and whether a run had it. Null means that it was not checked. */
interface Check {
  readonly label: string;
  readonly holds: boolean | null;
}

/** A run of n servers of which f are faulty. */
export interface QuorumTrial {
  readonly title: string;
  readonly story: string;
  readonly checks: readonly Check[];
}

const servers = (first: number, last: number): readonly string[] =>
  Array.from({ length: last - first + 1 }, (_, index) => `n${first + index}`);

/** Judges safety properties, which are given by label. A run that blocks keeps them vacuously. */
const judge = (run: Run, properties: Readonly<Record<string, string>>): readonly Check[] => {
  const verdicts = judgeRun(run, { properties: Object.values(properties) });
  return Object.entries(properties).map(([label, property]) => {
    const verdict = verdicts.find(({ id }) => id === property);
    if (verdict === undefined) return { label, holds: null };
    return { label, holds: isVacuouslyTrue(verdict, run.operations.length) || verdict.holds };
  });
};

const runTrial = async (
  title: string,
  lines: readonly (string | false)[],
  check: (run: Run) => readonly Check[],
): Promise<QuorumTrial> => {
  const story = [`# ${title}`, ...lines.filter(Boolean)].join('\n');
  const run = await runStory(story);
  const checks = check(run);
  const results = checks.flatMap(({ label, holds }) =>
    holds === null ? [] : `${label}: ${holds ? 'yes' : 'no'}.`,
  );
  return {
    title,
    story: `${story}\n${run.nowMicros} µs "The run ends. ${results.join(' ')}"`,
    checks,
  };
};

const settings = (protocol: string, nodes: number, endMillis: number): string =>
  `ends ${endMillis} ms\non ${protocol}\nwith nodes ${nodes}, latency 10 ms, disks 0 ms`;

const replies = (run: Run): number =>
  run.operations.filter(({ outcome }) => outcome === 'ok').length;

/** Returns whether each of the servers has a result, and there is at least one of them. */
const allFinish = (run: Run, ids: readonly string[], field: string): boolean =>
  ids.length > 0 &&
  ids.every((id) => Boolean((run.world.node(id).state.context as Record<string, unknown>)[field]));

/** Writes to a chain of n replicas, crashes f of them, and then reads and writes again. */
export const crashChain = (n: number, f: number): Promise<QuorumTrial> =>
  runTrial(
    `Chain replication with ${f} of ${n} crashed`,
    [
      settings('chain-replication', n + 1, 1_500),
      `50 ms c1 put x=1 to n1 "c1 writes x=1. The master, n${n + 1}, stores no data and only detects crashes."`,
      f > 0 &&
        `300 ms crash ${servers(1, f).join(' ')} "The crash leaves ${n - f} of ${n} replicas running."`,
      `1000 ms c1 get x to n${n} "c1 tries to read x. One surviving replica is enough."`,
      `1100 ms c2 put x=2 to n${Math.min(f + 1, n)} "c2 tries to write x=2."`,
    ],
    (run) => [
      ...judge(run, { Linearizability: 'linearizable' }),
      { label: 'Reads and writes complete', holds: replies(run) === 3 },
    ],
  );

/** Crashes f of n Paxos servers and proposes a value. */
export const crashPaxos = (n: number, f: number): Promise<QuorumTrial> =>
  runTrial(
    `Paxos with ${f} of ${n} crashed`,
    [
      settings('paxos', n, 400),
      f > 0 &&
        `0 ms crash ${servers(n - f + 1, n).join(' ')} "The crash leaves ${n - f} of ${n} servers running."`,
      '10 ms c1 propose x to n1 "c1 proposes x. A decision needs a majority of all servers, including any that have crashed."',
    ],
    (run) => [
      ...judge(run, {
        Agreement: 'paxos/agreement',
        Integrity: 'paxos/integrity',
        Validity: 'paxos/validity',
      }),
      { label: 'Termination', holds: allFinish(run, servers(1, n - f), 'chosen') },
    ],
  );

/** Separates f of n Paxos servers from the rest, for 0 < f < n, and proposes a value on each side. */
export const partitionPaxos = (n: number, f: number): Promise<QuorumTrial> =>
  runTrial(
    `Paxos partitioned into ${n - f} and ${f}`,
    [
      settings('paxos', n, 400),
      `with c1 prefers n${n}, c2 prefers n1`,
      `0 ms partition ${servers(1, n - f).join(' ')} c2 | ${servers(n - f + 1, n).join(' ')} c1 "The network partitions. To each side, the other appears to have crashed."`,
      `10 ms c1 propose x to n${n}, c2 propose y to n1 "The clients propose different values. Only a side with a majority can decide."`,
    ],
    (run) => [
      ...judge(run, { Agreement: 'paxos/agreement' }),
      { label: 'One side decides', holds: replies(run) > 0 },
    ],
  );

/** Broadcasts from a correct sender while f of n servers stay silent. */
export const silenceBracha = (n: number, f: number): Promise<QuorumTrial> =>
  runTrial(
    `Bracha’s broadcast with ${f} of ${n} silent`,
    [
      settings('bracha-broadcast', n, 150),
      f > 0 &&
        `0 ms byzantine ${servers(n - f + 1, n).join(' ')} as silent "Byzantine servers can simply send nothing. That leaves ${n - f} of ${n} to form a quorum."`,
      '10 ms c1 broadcast x to n1 "c1 asks the correct server n1 to broadcast x."',
    ],
    (run) => [
      ...judge(run, { Agreement: 'bracha-broadcast/agreement' }),
      { label: 'The broadcast is delivered', holds: replies(run) > 0 },
    ],
  );

/** Lets f > 0 of n servers, including the sender, lie to half of the correct servers. */
export const deceiveBracha = (n: number, f: number): Promise<QuorumTrial> => {
  const deceived = servers(Math.ceil((n + f) / 2) + 1, n);
  return runTrial(
    `Bracha’s broadcast with ${f} of ${n} equivocating`,
    [
      settings('bracha-broadcast', n, 150),
      `0 ms byzantine ${servers(1, f).join(' ')} as liar to ${deceived.join(' ')} "Each Byzantine server will send y to ${deceived.join(', ')} and x to the rest."`,
      '10 ms c1 broadcast x to n1 "c1 asks the Byzantine n1 to broadcast x. Agreement is at risk if both x and y gather a quorum."',
    ],
    (run) => judge(run, { Agreement: 'bracha-broadcast/agreement' }),
  );
};

/** Returns whether a run had all the properties that were checked. */
export const passes = ({ checks }: QuorumTrial): boolean =>
  checks.every(({ holds }) => holds === true);

/** Measures how many crashes a Paxos cluster survives, and whether it survives the most even partition. */
export const measureCluster = async (n: number) => {
  let crashes = 0;
  while (passes(await crashPaxos(n, crashes + 1))) crashes += 1;
  const minority = Math.floor(n / 2);
  return {
    n,
    majority: minority + 1,
    crashes,
    sides: [n - minority, minority],
    partition: await partitionPaxos(n, minority),
  };
};
