import type { FreePlayExperiment } from '../../../kit/internal.ts';
import type { Server } from '../algorithm/state.ts';
import { fate } from './endings.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'let-an-answer-overtake-its-question',
    title: 'Let an answer overtake its question',
    needs: ['nodes'],
    question: 'Does n3 deliver the answer first?',
    scene:
      'n1’s question is delayed on its way to n3. n2 has received it, and c2 asks n2 to broadcast the answer.',
    parameters: { repairInterval: 2_000_000 },
    setup: [
      'link n1>n3 latency 600 ms',
      'c1 broadcast question to n1',
      { waitMillis: 200 },
      'c2 broadcast answer to n2',
    ],
    answer(cluster) {
      const released = cluster.notes('release').find(({ node }) => node === 'n3');
      if (!released || cluster.requests.length > 2) return null;
      return {
        kind: 'ordered',
        nodes: ['n3'],
        text: 'No. The answer arrived first, but its vector timestamp counted a message that n3 lacked, so n3 held it back until it had delivered the question.',
      };
    },
    expects: {
      stops: ['held-back', 'release'],
      answer: 'ordered',
      notes: ['held-back', 'release'],
    },
  },
  {
    id: 'crash-a-sender-in-the-middle-of-a-broadcast',
    title: 'Crash a sender during a broadcast',
    needs: ['nodes'],
    question: 'Does n3 ever get the message?',
    scene: 'n1’s broadcast will reach n2 but not n3, and n1 has crashed.',
    setup: [
      'c1 broadcast hello to n1',
      { sent: 'broadcast' },
      'drop broadcast from n1 to n3',
      { waitMillis: 1 },
      'crash n1',
    ],
    answer(cluster) {
      const [request, other] = cluster.requests;
      const result = request && !other ? fate(request, cluster) : null;
      const [relay] = cluster.notes('retransmitted');
      return relay && result?.nodes?.includes('n3')
        ? {
            ...result,
            text: `Yes. ${relay.node} had kept a copy, and retransmitted it when a DIGEST revealed the gap. In reliable broadcast, if one correct process delivers a message, they all do.`,
          }
        : null;
    },
    expects: {
      stops: ['report-missing', 'retransmitted'],
      answer: 'delivered',
      notes: ['retransmitted'],
    },
  },
];
