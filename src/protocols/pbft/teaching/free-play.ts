import { type FreePlayExperiment, say } from '../../../kit/internal.ts';
import { correctPart, unlessRuleOff } from '../../families/agreement/narration.ts';
import { requestText } from '../algorithm/certificates.ts';
import type { PbftNode } from '../algorithm/replica.ts';
import { findConflict, notesIn } from './endings.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<PbftNode>[] = [
  {
    id: 'make-the-primary-equivocate',
    title: 'Make the primary equivocate',
    question: 'Can it make honest replicas execute different writes?',
    scene:
      'The primary n1 is Byzantine and tells the backups different things. Two clients write at once.',
    setup: ['byzantine n1 as two-faced', 'c1 put x=1 to n1, c2 put x=2 to n1'],
    answer: unlessRuleOff<PbftNode>((whole) => {
      const cluster = correctPart(whole);
      const [lie] = notesIn(whole, 'byzantine-equivocate');
      const executed = notesIn(cluster, 'execute-write').find(
        ({ data }) => data.number === lie?.data.number,
      );
      if (!executed || cluster.servers.length < 3 || findConflict(cluster) !== undefined)
        return null;
      const { number, request } = executed.data;
      return {
        kind: 'consistent',
        value: number,
        ...say`No. Any two quorums share a correct replica, which sends only one PREPARE per view and sequence number. Only ${{ request: requestText(request) }} was executed at number ${{ number }}.`,
      };
    }),
    expects: {
      stops: ['equivocate', 'prepared'],
      answer: 'consistent',
      notes: ['byzantine-equivocate', 'execute-write'],
      replies: ['ok', 'ok'],
    },
  },
  {
    id: 'make-the-primary-silent',
    title: 'Make the primary silent',
    question: 'How do the backups replace it?',
    scene: 'The primary n1 is Byzantine and sends nothing.',
    setup: ['byzantine n1 as silent'],
    turns: [{ prompt: 'Write a value.', action: 'c1 put x=1 to n1' }],
    answer: unlessRuleOff<PbftNode>((cluster) => {
      const started = notesIn(correctPart(cluster), 'new-view').at(-1);
      if (started === undefined) return null;
      const { data, node } = started;
      return {
        kind: 'replaced',
        nodes: [node],
        value: data.view,
        ...say`By a view change. The request timed out at the backups, and ${{ count: data.have }} VIEW-CHANGEs made ${{ node }} the primary of view ${{ view: data.view }}.`,
      };
    }),
    expects: {
      stops: ['suspect', 'new-view'],
      answer: 'replaced',
      notes: ['request-overdue', 'new-view'],
      replies: ['ok'],
    },
  },
  {
    id: 'crash-two-of-the-four',
    title: 'Crash two of the four',
    needs: ['nodes'],
    question: 'Can the other two commit a write?',
    scene: 'n3 and n4 have crashed.',
    setup: ['crash n3 n4'],
    turns: [{ prompt: 'Write a value.', action: 'c1 put x=1 to n1' }],
    answer: unlessRuleOff<PbftNode>((cluster) => {
      const nodes = cluster.running.map(({ id }) => id);
      if (nodes.length !== 2 || notesIn(cluster, 'prepared').length > 0) return null;
      return {
        kind: 'too-few',
        nodes,
        value: 3,
        ...say`No. Preparing, committing and changing the view each need 2f + 1 = ${{ quorum: 3 }} replicas, and only ${{ nodes }} are running.`,
      };
    }),
    expects: {
      stops: ['prepare'],
      answer: 'too-few',
      withoutNotes: ['execute-write'],
      replies: ['unknown'],
    },
  },
];
