import type { AnswerProof, ExerciseTable } from '../exercise.ts';
import { type Random, serverNames, upTo } from '../generator.ts';
import { runProof, sentMessages } from '../proof.ts';

/** A server and the term of each entry in its log. */
export interface RaftLogServer {
  readonly id: string;
  readonly log: readonly number[];
}

/** The term of the election that the exercises ask about. */
export const NEXT_TERM = 6;

/** A majority of the five servers. */
export const MAJORITY = 3;

/** Positive if the first log is more up to date than the second (§5.4.1). */
export const compareLogs = (a: RaftLogServer['log'], b: RaftLogServer['log']): number =>
  (a.at(-1) ?? 0) - (b.at(-1) ?? 0) || a.length - b.length;

/** Counts the leading entries that two logs share. */
export const commonLength = (a: RaftLogServer['log'], b: RaftLogServer['log']): number =>
  [...a, Number.NaN].findIndex((term, index) => term !== b[index]);

/** Draws logs that Raft can reach: in each term an eligible leader appends entries and replicates some. */
export const drawLogs = (random: Random): readonly RaftLogServer[] => {
  let servers: readonly RaftLogServer[] = serverNames(5).map((id) => ({ id, log: [1] }));
  for (const term of upTo(NEXT_TERM - 1)) {
    const leader = random.pick(
      servers.filter(
        ({ log }) => servers.filter((voter) => compareLogs(log, voter.log) >= 0).length >= MAJORITY,
      ),
    );
    const entries = [...leader.log, ...upTo(random.integer(0, 2)).map(() => term)].slice(0, 8);
    servers = servers.map(({ id, log }) => {
      if (id === leader.id) return { id, log: entries };
      const received = entries.slice(
        0,
        random.integer(0, 1) * (entries.length - random.integer(0, 1)),
      );
      return { id, log: commonLength(log, received) === received.length ? log : received };
    });
  }
  return servers;
};

/** Shows logs as in the Raft paper. */
export const logTable = (servers: readonly RaftLogServer[]): ExerciseTable => {
  const indexes = upTo(Math.max(...servers.map(({ log }) => log.length)));
  return {
    caption: 'The term of each log entry',
    hasTerms: true,
    rows: [
      ['Index', ...indexes.map(String)],
      ...servers.map(({ id, log }) => [id, ...indexes.map((index) => `${log[index - 1] ?? ''}`)]),
    ],
  };
};

const diskSetting = ({ id, log }: RaftLogServer): string => {
  const entries = log.map((term, index) => ({
    term,
    operation: { kind: 'put', key: 'x', value: `${index + 1}/${term}` },
  }));
  return `with disk ${id} ${JSON.stringify({ currentTerm: NEXT_TERM - 1, votedFor: null, log: entries })}`;
};

/** When the votes have arrived, and when the winner has repaired every log. */
export const ELECTED_MILLIS = 32;
export const REPAIRED_MILLIS = 300;

/** Runs an election with one candidate. */
export const campaign = async (
  servers: readonly RaftLogServer[],
  candidate: RaftLogServer,
  atMillis: number,
) => {
  const proof: AnswerProof = {
    atMillis,
    story: `on raft
      with latency 10 ms, disks 0 ms, when-told, conflictTermOptimisation off, heartbeatInterval 1 s
      ${servers.map(diskSetting).join('\n')}
      10 ms campaign ${candidate.id}`,
  };
  const run = await runProof(proof);
  const voters = sentMessages<{ voteGranted: boolean }>(run, 'requestVoteResponse')
    .filter(({ message }) => message.voteGranted)
    .map(({ from }) => from);
  return {
    ...candidate,
    proof,
    run,
    voters,
    hasWon: run.world.node(candidate.id).state.value === 'leader',
  };
};
