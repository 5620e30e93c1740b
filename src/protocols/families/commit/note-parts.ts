import { formatFailureReason } from '../../../kit/internal.ts';
import { operationOf, type TransactionId } from './transactions.ts';

/** The data of a note about a transaction. */
export interface About {
  readonly transaction: TransactionId;
}

/** The data of a note about an abort or a no vote. */
export interface Refusal extends About {
  readonly reason: string;
}

/** The data of a note that counts replies. */
export interface Count {
  readonly count: number;
  readonly needed: number;
}

/** Returns a transaction's display name: `c1#2`. */
export const nameOf = ({ transaction }: About): string => operationOf(transaction);

/** Formats the reason for an abort or a no vote. */
export const reasonOf = ({ reason }: Refusal): string => formatFailureReason(reason);

/** Marks a note as a transaction's outcome, with a label such as `c1#2 committed`. */
export const outcome = (
  kind: 'committed' | 'aborted' | 'blocked' | 'recovered',
  word: string = kind,
) => ({
  outcome: kind,
  label: (data: About) => `${nameOf(data)} ${word}`,
});
