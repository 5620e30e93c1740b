import { defineCopies, plainHoldings, variableCopy } from '../../../kit/internal.ts';
import { snapshotNode } from '../algorithm/snapshot.ts';

/** A branch shows its balance, and what it has recorded for each snapshot. Money travels between balances. */
export const copyPresentation = defineCopies(snapshotNode, {
  requestCopies: () => [],
  held: ({ balance, recordings }) =>
    plainHoldings(
      variableCopy('balance', balance, { label: `$${balance}` }),
      ...[...recordings.values()].map((recording) => {
        const inTransit = [...recording.inTransit.values()].reduce(
          (sum, amount) => sum + amount,
          0,
        );
        const label = `$${recording.balance}${inTransit > 0 ? `+$${inTransit}` : ''}`;
        return variableCopy(`for ${recording.initiator}`, label, {
          // A bare amount would look like more money.
          label: `recorded ${label}`,
          shortLabel: `recorded ${label}`,
          colour: 'accent',
          note: recordings.size > 1 ? `for ${recording.initiator}` : undefined,
        });
      }),
    ),
  carried: (message) =>
    message.type === 'transfer'
      ? variableCopy('balance', message.amount, {
          id: message.id,
          label: `$${message.amount}`,
          colour: { value: 'money in transit' },
        })
      : null,
});
