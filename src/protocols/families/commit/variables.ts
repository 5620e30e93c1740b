import { type CopyState, type Phrase, show } from '../../../kit/internal.ts';
import type { CommitRecord } from './log.ts';
import { transactionColour } from './replicas.ts';
import { operationOf, type Write } from './transactions.ts';

/** Shows a transaction's writes in its colour. */
export const showWrites = (writes: readonly Write[], state: CopyState): Phrase =>
  show.joined(
    writes.map((write) => ({
      ...show.write(write, state),
      colour: transactionColour(write.value),
    })),
  );

/** Shows a log record. The writes of an undecided transaction are locked. */
export const showRecord = (
  { kind, transaction, writes = [] }: CommitRecord & { readonly writes?: readonly Write[] },
  isUndecided: boolean,
): Phrase => {
  const name = `${kind} ${operationOf(transaction)}`;
  const settled = kind === 'commit' ? 'applied' : 'held';
  return writes.length === 0
    ? name
    : [name, ' ', showWrites(writes, isUndecided ? 'locked' : settled)];
};
