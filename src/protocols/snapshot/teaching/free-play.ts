import { type FreePlayExperiment, sum } from '../../../kit/internal.ts';
import type { Server } from '../algorithm/state.ts';
import { condition, fate } from './endings.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'take-a-snapshot-while-money-is-in-transit',
    title: 'Take a snapshot during a transfer',
    needs: ['nodes'],
    question: 'Does the snapshot still add up to $300?',
    scene: '$30 is on a slow link from n2 to n1, and c1 asks n1 for a snapshot.',
    setup: [
      'link n2>n1 latency 200 ms',
      'c1 transfer n1=30 to n2',
      { waitMillis: 60 },
      'c1 snapshot to n1',
    ],
    answer(cluster) {
      const [, request, other] = cluster.requests;
      const result = request && !other ? fate(request, cluster) : null;
      if (result?.value !== 300) return null;
      const inTransit = sum(
        cluster.notes<{ amount: number }>('in-transit').map(({ data }) => data.amount),
      );
      return {
        ...result,
        text: `Yes. The recorded balances hold $${300 - inTransit}, and $${inTransit} was recorded as in transit, because it arrived after its receiver had recorded but before the sender’s MARKER.`,
      };
    },
    expects: {
      stops: ['initiate', 'in-transit'],
      answer: 'total',
      notes: ['in-transit', 'completed'],
    },
  },
  {
    id: 'take-a-snapshot-while-a-branch-is-down',
    title: 'Take a snapshot while a branch is down',
    question: 'Can the other branches complete it?',
    scene: 'n3 has crashed.',
    setup: ['crash n3'],
    turns: [{ prompt: 'Take a snapshot.', action: 'c1 snapshot to n1' }],
    answer(cluster) {
      const result = condition(cluster);
      return result.nodes?.includes('n3') && cluster.world.node('n3').status === 'down'
        ? { ...result, text: `No. ${result.text} Chandy-Lamport assumes that no process fails.` }
        : null;
    },
    expects: {
      stops: ['initiate', 'recorded'],
      answer: 'incomplete',
      notes: ['recorded'],
      withoutNotes: ['completed'],
    },
  },
];
