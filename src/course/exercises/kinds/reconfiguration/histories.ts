import { type Random, serverNames, upTo } from '../../generator.ts';

export const SERVERS = serverNames(5);

/** An entry of a log. Its counter starts at 1 in each epoch, and its letter is unique. */
export interface ReconfigurationLogEntry {
  readonly epoch: number;
  readonly counter: number;
  readonly letter: string;
}

/** A server's log, and the latest epoch or view whose initial log it received. */
export interface ReconfigurationReplica {
  readonly id: string;
  readonly epoch: number;
  readonly log: readonly ReconfigurationLogEntry[];
}

/** Sorts replicas from the most recent log to the least: by epoch, and then by length. */
export const byRecency = (
  replicas: readonly ReconfigurationReplica[],
): readonly ReconfigurationReplica[] =>
  replicas.toSorted((a, b) => b.epoch - a.epoch || b.log.length - a.log.length);

/** Draws a majority that includes the leader. */
export const drawQuorum = (
  random: Random,
  replicas: readonly ReconfigurationReplica[],
  leader: string,
): readonly ReconfigurationReplica[] => {
  const others = random.shuffle(SERVERS.filter((id) => id !== leader)).slice(0, 2);
  return replicas.filter(({ id }) => id === leader || others.includes(id));
};

/**
 * Draws the logs that these epochs can leave behind. Each leader takes the most recent log of a majority, gives it
 * to that majority, and appends entries that reach only some of it.
 */
export const drawReplicas = (
  random: Random,
  leaders: readonly (readonly [epoch: number, leader: string])[],
): readonly ReconfigurationReplica[] => {
  const letters = [...'abcdefghijklmnopqrstuvwxyz'];
  let replicas: readonly ReconfigurationReplica[] = SERVERS.map((id) => ({
    id,
    epoch: 0,
    log: [],
  }));
  for (const [index, [epoch, leader]] of leaders.entries()) {
    const quorum = index === 0 ? replicas : drawQuorum(random, replicas, leader);
    const inherited = byRecency(quorum)[0]?.log ?? [];
    const added = upTo(index === 0 ? random.integer(3, 6) : random.integer(1, 3)).map(
      (counter) => ({ epoch, counter, letter: letters.shift() ?? '' }),
    );
    replicas = replicas.map((replica) => {
      if (!quorum.includes(replica)) return replica;
      const fewest = index === 0 ? 1 : 0;
      const count = replica.id === leader ? added.length : random.integer(fewest, added.length);
      return { ...replica, epoch, log: [...inherited, ...added.slice(0, count)] };
    });
  }
  return replicas;
};

/** Returns the replica whose log a quorum adopts, or undefined if two are equally recent. */
export const onlyMostRecent = (
  quorum: readonly ReconfigurationReplica[],
): ReconfigurationReplica | undefined => {
  const [best, next] = byRecency(quorum);
  return best?.epoch === next?.epoch && best?.log.length === next?.log.length ? undefined : best;
};

/** Returns the entries of one replica's log that another's lacks. */
export const entriesMissingFrom = (
  other: ReconfigurationReplica,
  { log }: ReconfigurationReplica,
): readonly ReconfigurationLogEntry[] => log.filter((entry) => !other.log.includes(entry));
