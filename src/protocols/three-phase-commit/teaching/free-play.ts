import { type FreePlayExperiment, say } from '../../../kit/internal.ts';
import { unlessRuleOff } from '../../families/agreement/narration.ts';
import { coordinatorOf } from '../../families/commit/transactions.ts';
import type { Site } from '../algorithm/state.ts';
import { fate, notesIn } from './endings.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Site>[] = [
  {
    id: 'crash-the-coordinator-after-the-votes',
    title: 'Crash the coordinator after the votes',
    question: 'Are the participants blocked, as in two-phase commit?',
    scene: 'All participants have voted Yes, and the coordinator n1 has crashed before deciding.',
    setup: ['c1 transaction b=1 c=1 d=1 to n1', { sent: 'yesVote', count: 3 }, 'crash n1'],
    answer: unlessRuleOff<Site>((cluster) => {
      const [request] = cluster.requests;
      const result = request && fate(request, cluster);
      const [rule] = notesIn(cluster, 'all-uncertain');
      if (
        !rule ||
        result?.kind !== 'aborted' ||
        cluster.where(({ open }) => open.size > 0).length > 0
      )
        return null;
      return {
        ...result,
        ...say`No. ${{ node: rule.node }} took over and found only uncertain sites. ${{ coordinator: coordinatorOf(rule.data.transaction) }} cannot have committed before they had PRE-COMMIT, so ${{ node: rule.node }} could abort.`,
      };
    }),
    expects: {
      stops: ['taken-over', 'all-uncertain'],
      answer: 'aborted',
      notes: ['taken-over', 'all-uncertain'],
      withoutNotes: ['committed'],
    },
  },
  {
    id: 'partition-the-network-during-the-pre-commit',
    title: 'Partition during the pre-commit',
    question: 'Do both sides reach the same decision?',
    scene: 'The pre-commit will reach n2, but the partition keeps it from n3 and n4.',
    setup: [
      'c1 transaction b=1 c=1 d=1 to n1',
      { sent: 'preCommit' },
      'partition n1 n2 c1 c2 | n3 n4',
    ],
    answer: (cluster) => {
      const [request] = cluster.requests;
      const result = request && fate(request, cluster);
      const [rule] = notesIn(cluster, 'all-uncertain');
      if (!rule || result?.kind !== 'split') return null;
      return {
        ...result,
        ...say`No. Each side took the other’s silence for a crash: ${{ committed: result.nodes ?? [] }} committed, while ${{ node: rule.node }} found only uncertain sites and aborted. Atomicity is violated.`,
      };
    },
    expects: {
      stops: ['commit-on-missing-ack', 'all-uncertain'],
      answer: 'split',
      notes: ['commit-on-missing-ack', 'all-uncertain'],
      copies: { 'b=1': 1, 'c=1': 0 },
    },
  },
];
