import type { FreePlayExperiment } from '../../../kit/internal.ts';
import { formatRequest, type LockRequest, type Server } from '../algorithm/state.ts';
import { condition } from './endings.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'request-the-lock-twice-at-once',
    title: 'Request the lock twice at once',
    question: 'Which request goes first, and why?',
    scene: 'n2 and n3 are asked for the lock at the same moment.',
    setup: ['c1 lock to n2, c2 lock to n3'],
    answer(cluster) {
      const [deferral] = cluster.notes<
        Record<'own' | 'request', LockRequest> & { isHeld: boolean }
      >('defer');
      if (!deferral || deferral.data.isHeld || cluster.requests.length > 2) return null;
      const { own, request } = deferral.data;
      const nodes = cluster.notes('enter').map(({ node }) => node);
      if (nodes.join() !== `${own.id},${request.id}`) return null;
      const reason =
        own.timestamp === request.timestamp
          ? 'the timestamps are equal, and the lower ID breaks the tie'
          : 'its Lamport timestamp is lower';
      return {
        kind: 'first',
        nodes,
        text: `${own.id}’s request ${formatRequest(own)} went before ${formatRequest(request)}, because ${reason}. ${request.id} had to wait for ${own.id}’s deferred REPLY.`,
      };
    },
    expects: {
      stops: ['request', 'defer', 'enter', 'send-deferred'],
      answer: 'first',
      notes: ['defer', 'enter'],
    },
  },
  {
    id: 'crash-a-server-that-does-not-want-the-lock',
    title: 'Crash an idle server',
    question: 'Can any other server enter?',
    scene: 'n5 has crashed. It neither holds nor wants the lock.',
    setup: ['crash n5'],
    turns: [{ prompt: 'Request the lock.', action: 'c1 lock to n2' }],
    answer(cluster) {
      const result = condition(cluster);
      return result.value === 'n5' && cluster.notes('enter').length === 0
        ? {
            ...result,
            text: `No. ${result.text} Its silence looks the same as a deferred reply, so even a server that does not want the lock is a single point of failure.`,
          }
        : null;
    },
    expects: {
      stops: ['request', 'reply'],
      answer: 'waiting',
      notes: ['request'],
      withoutNotes: ['enter'],
      replies: ['unknown'],
    },
  },
];
