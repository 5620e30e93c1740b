type Numbers<Name extends string> = Readonly<Record<Name, number>>;

/** Compares a number with its threshold: `1 < 2` or `2 ≥ 2`. */
export const formatThreshold = (value: number, threshold: number): string =>
  `${value} ${value < threshold ? '<' : '≥'} ${threshold}`;

/** Compares a note's count with its quorum. */
export const compareCount = ({ count, quorum }: Numbers<'count' | 'quorum'>): string =>
  formatThreshold(count, quorum);

/** Compares a note's number of replies with the number needed. */
export const formatReplies = ({ count, needed }: Numbers<'count' | 'needed'>): string =>
  formatThreshold(count, needed);

/** Compares the messages that a server has with the number needed. */
export const formatTally = ({ have, needed }: Numbers<'have' | 'needed'>): string =>
  formatThreshold(have, needed);

/** Compares a note's ballot with the acceptor's promise. */
export const compareBallots = ({ ballot, promised }: Numbers<'ballot' | 'promised'>): string =>
  formatThreshold(ballot, promised);
