import type { TableQuestion, Tables, Theory } from '../../../kit/internal.ts';
import { BY_HEALING, byCount, bySize, may, must, mustIfTimely } from './axes.ts';

const majorityOf = (servers: number): number => Math.floor(servers / 2) + 1;

/** Servers by crashes, for a protocol that needs a majority. `progress` says what a surviving majority achieves, and under which timing. */
export const crashesWith = (progress: string): TableQuestion => ({
  id: 'crashes',
  words: ['How many', 'servers may crash'],
  scene: 'The servers crash together. The others get time to recover, and then a request.',
  plot: { kind: 'crashes' },
  rows: bySize([3, 4, 5, 7]),
  heading: 'Crashes',
  columns: byCount(3),
  theory({ count, servers }) {
    const text = `A majority of ${servers} servers is ${majorityOf(servers)}, and the crashes leave ${servers - count || 'none'}.`;
    return servers - count >= majorityOf(servers)
      ? must('done', `${text} ${progress}`, 'committed')
      : must(
          'blocked',
          `${text} Tolerating f crashes takes 2f + 1 servers, here ${2 * count + 1}.`,
          'fault',
        );
  },
});

/** The same for deterministic consensus, which needs partial synchrony. */
export const crashes: TableQuestion = crashesWith(
  'They serve the request once their messages arrive in time.',
);

/** The tables of a protocol whose only own question is how many servers may crash. */
export const tables: Tables = { questions: [crashes] };

/** A write on each side of a partition, by the size of the leader's side. */
export const minority = (leader: string): TableQuestion => ({
  id: 'minority',
  words: ['What if', `the ${leader} is in a minority`],
  scene: `A partition leaves the ${leader} on a side of this size, and each side gets a write. A cell begins with the fate of the ${leader}’s write.`,
  plot: { kind: 'both-sides' },
  rows: (servers) =>
    [...new Set([1, Math.ceil(servers / 2) - 1, majorityOf(servers) - 1, majorityOf(servers)])]
      .filter((count) => count > 0 && count < servers)
      .map((count) => ({ count, label: `${count} of ${servers} servers` })),
  columns: BY_HEALING,
});

/** What a replicated log calls its leader, and how a new one comes to hold the committed entries. */
interface LogTerms {
  readonly leader: string;
  /** The ID of the phase in which the leader sends an entry. */
  readonly sendPhase: string;
  /** The IDs of the phases in which a new leader's log is settled, and in which an entry commits. */
  readonly electionPhases: readonly string[];
  readonly commitPhase: string;
  /** Follows "Every majority includes a server that stores the entry, and". */
  readonly safeguard: string;
}

const leaderCrash =
  ({ electionPhases, leader, safeguard, sendPhase }: LogTerms, restarts: boolean): Theory =>
  ({ phase, reached, servers }) => {
    if (servers < 3) return null;
    const lacking = phase === sendPhase ? servers - 1 - reached : 0;
    if (lacking < majorityOf(servers))
      return must(
        'done',
        `Every majority includes a server that stores the entry, and ${safeguard}.`,
        ...electionPhases,
      );
    if (reached === 0 && !restarts)
      return must(
        'undone',
        `Only the crashed ${leader} had the entry, so its successor cannot learn of it.`,
        'fault',
      );
    return may(
      `The ${lacking} servers that lack the entry are a majority, so they can choose a ${leader} without hearing of it. It survives only if the next ${leader}’s log includes it. Both results are safe, because the client had no reply.`,
      ...electionPhases,
    );
  };

const partitionedLeader =
  ({ commitPhase, leader }: LogTerms): Theory =>
  ({ count, heals, servers }) => {
    const majority = majorityOf(servers);
    if (count >= majority && heals)
      return may(
        `The ${leader} kept a majority, so its write is committed for good. The other write can commit only after the heal, if a server has kept the request until then.`,
        commitPhase,
      );
    if (count >= majority)
      return must(
        'first',
        `The ${leader} still reaches a majority, which commits its write once messages arrive in time. The other side is too small to choose a ${leader}.`,
        commitPhase,
      );
    if (servers - count >= majority)
      return heals
        ? mustIfTimely(
            'second',
            `Provided that its messages arrive in time, the majority commits its own entry under a newer ${leader}, whose log replaces the old ${leader}’s uncommitted entry. That write was never acknowledged.`,
            'truncated',
            'discarded',
          )
        : must(
            'second',
            `A commit needs ${majority} servers, and the old ${leader}’s side has ${count}. The other side is a majority, so it chooses a new ${leader} and commits, once its messages arrive in time.`,
            'elected',
          );
    return heals
      ? may(
          `Neither side could commit. The old ${leader}’s entry survives if the next ${leader} has it or learns of it.`,
          'elected',
        )
      : must(
          'neither',
          `Neither half has the ${majority} servers of a majority, so neither can commit.`,
          'blocked',
        );
  };

/** Returns the tables of Raft or one of its relatives. */
export const logTables = (terms: LogTerms): Tables => ({
  questions: [crashes, { ...minority(terms.leader), theory: partitionedLeader(terms) }],
  theories: { crash: leaderCrash(terms, false), restart: leaderCrash(terms, true) },
});
