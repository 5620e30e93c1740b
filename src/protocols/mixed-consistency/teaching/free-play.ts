import { type ClusterView, type FreePlayExperiment, isSameValue } from '../../../kit/internal.ts';
import type { DataCentre } from '../algorithm/state.ts';
import { condition } from './endings.ts';

const FUNDED = ['c1 deposit 100 to n1', { waitMillis: 700 }] as const;

/** Returns whether the withdrawals have exactly these outcomes, in alphabetical order. */
const hasOutcomes = (
  { requests }: ClusterView<DataCentre>,
  ...outcomes: readonly string[]
): boolean =>
  isSameValue(
    requests
      .filter(({ operation }) => operation.kind === 'withdraw(value)')
      .map(({ outcome }) => outcome)
      .sort(),
    outcomes,
  );

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<DataCentre>[] = [
  {
    id: 'withdraw-at-two-data-centres',
    title: 'Withdraw at two data centres',
    question: 'Are both clients paid?',
    scene: 'The account holds 100. c1 asks n1 for 80, and c2 asks n3 for 70.',
    parameters: { withdrawals: 'strong' },
    setup: [...FUNDED, 'c1 withdraw 80 to n1, c2 withdraw 70 to n3'],
    answer(cluster) {
      const result = condition(cluster);
      return result?.kind === 'same-balance' && hasOutcomes(cluster, 'fail', 'ok')
        ? {
            ...result,
            text: `No. A majority ordered the withdrawals, so the second saw the first and was refused. The balance is ${result.value}.`,
          }
        : null;
    },
    expects: { stops: ['prepare', 'propose', 'commit'], answer: 'same-balance', notes: ['commit'] },
  },
  {
    id: 'make-withdrawals-causal',
    title: 'Make withdrawals causal',
    question: 'Can the account be overdrawn?',
    scene:
      'Withdrawals are now causal, and the account holds 100. c1 asks n1 for 80, and c2 asks n3 for 70.',
    parameters: { withdrawals: 'causal' },
    setup: [...FUNDED, 'c1 withdraw 80 to n1, c2 withdraw 70 to n3'],
    answer(cluster) {
      const result = condition(cluster);
      return result?.kind === 'overdrawn'
        ? {
            ...result,
            text: `Yes. Each data centre checked only its own balance, and paid. ${result.text}`,
          }
        : null;
    },
    expects: {
      stops: ['local'],
      answer: 'overdrawn',
      withoutNotes: ['commit'],
      violates: ['mixed-consistency/no-overdraft'],
    },
  },
  {
    id: 'isolate-a-data-centre',
    title: 'Isolate a data centre',
    question: 'Can it pay out a deposit that it has just taken?',
    scene: 'n3 is cut off from the other data centres, but has confirmed c2’s deposit of 100.',
    parameters: { withdrawals: 'strong' },
    setup: ['isolate n3', 'c2 deposit 100 to n3', { note: 'local' }, { waitMillis: 50 }],
    turns: [{ prompt: 'Withdraw 80 at n3.', action: 'c2 withdraw 80 to n3' }],
    answer(cluster) {
      const result = condition(cluster);
      return result?.kind === 'no-quorum' && cluster.notes('commit').length === 0
        ? { ...result, text: `No. ${result.text}` }
        : null;
    },
    expects: { stops: ['barrier'], answer: 'no-quorum', withoutNotes: ['commit'] },
  },
  {
    id: 'cut-off-a-data-centre-as-it-pays',
    title: 'Cut off a data centre as it pays',
    question: 'Can the others pay out the same money again?',
    isFolded: true,
    scene:
      'The account held 100. n1 has committed a withdrawal of 80, but is cut off before the others hear of the commit.',
    parameters: { withdrawals: 'strong' },
    setup: [
      ...FUNDED,
      'c1 withdraw 80 to n1',
      { note: 'commit' },
      'isolate n1',
      { waitMillis: 30 },
    ],
    turns: [{ prompt: 'Withdraw 70 at n3.', action: 'c2 withdraw 70 to n3' }],
    answer(cluster) {
      const result = condition(cluster);
      return result?.kind === 'same-balance' && hasOutcomes(cluster, 'fail', 'ok')
        ? {
            ...result,
            text: `No. A majority had accepted the first withdrawal, so the next proposer completed it and then refused the second. The balance is ${result.value}.`,
          }
        : null;
    },
    expects: {
      stops: ['prepare', 'commit'],
      answer: 'same-balance',
      replies: ['ok', 'ok', 'fail'],
    },
  },
];
