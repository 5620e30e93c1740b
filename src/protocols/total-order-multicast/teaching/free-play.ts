import type { FreePlayExperiment } from '../../../kit/internal.ts';
import { formatPriority, type Server } from '../algorithm/state.ts';
import { condition } from './endings.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'deposit-and-add-interest-at-once',
    title: 'Deposit and add interest at once',
    question: 'Do all servers apply them in the same order?',
    scene: 'On a fresh account, n1 is asked for a deposit while n2 is asked to add interest.',
    setup: ['c1 deposit to n1, c2 interest to n2'],
    answer(cluster) {
      const result = condition(cluster);
      const order = [...(cluster.running[0]?.state.delivered ?? [])].map(
        ({ priority, update }) => `${update.label} at ${formatPriority(priority)}`,
      );
      return result?.kind === 'agreed' && order.length === 2
        ? {
            ...result,
            text: `Yes. Each queue is sorted by the same timestamps, so the servers delivered ${order.join(' and then ')}. ${result.text}`,
          }
        : null;
    },
    expects: { stops: ['stamp', 'queue', 'deliver'], answer: 'agreed', notes: ['deliver'] },
  },
  {
    id: 'crash-one-member',
    title: 'Crash one member',
    question: 'Can the others still deliver a message?',
    scene: 'n4 has crashed.',
    setup: ['crash n4'],
    turns: [{ prompt: 'Make a deposit.', action: 'c1 deposit to n1' }],
    answer(cluster) {
      const result = condition(cluster);
      return result?.kind === 'blocked' && cluster.notes('deliver').length === 0
        ? {
            ...result,
            text: `No. ${result.text} It cannot tell a crashed member from a slow one, so one crash blocks the group.`,
          }
        : null;
    },
    expects: {
      stops: ['stamp', 'queue'],
      answer: 'blocked',
      withoutNotes: ['deliver'],
      replies: ['unknown'],
    },
  },
];
