import type { FreePlayExperiment } from '../../../kit/internal.ts';
import type { Server } from '../algorithm/state.ts';
import { condition, fate } from './endings.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'crash-a-sender-in-the-middle-of-a-multicast',
    title: 'Crash a sender during a multicast',
    question: 'Do the survivors deliver the same messages before the next view?',
    scene: 'n1’s multicast of x=1 will reach n2 and n3 but not n4, and n1 has crashed.',
    setup: [
      'c1 put x=1 to n1',
      { sent: 'data', count: 3 },
      'drop data from n1 to n4',
      { waitMillis: 3 },
      'crash n1',
    ],
    answer(cluster) {
      const [request, other] = cluster.requests;
      const result = request && !other ? fate(request, cluster) : null;
      const [caughtUp] = cluster.notes('flushed');
      return caughtUp &&
        result &&
        caughtUp.server.view.survivors.every((id) => result.nodes?.includes(id))
        ? {
            ...result,
            text: `Yes. The flush collected x=1 from the members that had it, and ${caughtUp.node} delivered it just before installing view ${caughtUp.server.view.id}. This is view synchrony.`,
          }
        : null;
    },
    expects: {
      stops: ['flush', 'propose', 'flushed'],
      answer: 'delivered',
      notes: ['installed', 'delivered'],
      copies: { 'x=1': 3 },
    },
  },
  {
    id: 'cut-off-one-member',
    title: 'Cut off one member',
    question: 'Which side installs a new view?',
    scene: 'n1 is cut off from the other three members.',
    setup: ['partition n1 c1 | n2 n3 n4 c2'],
    answer(cluster) {
      const result = condition(cluster);
      return result?.kind === 'minority' && result.value === 2
        ? {
            ...result,
            text: `The side with a majority of view 1, which is the primary partition. ${result.text}`,
          }
        : null;
    },
    expects: {
      stops: ['lose-majority', 'propose'],
      answer: 'minority',
      notes: ['installed', 'lose-majority'],
    },
  },
  {
    id: 'subscribe-to-a-topic-late',
    title: 'Subscribe to a topic late',
    question: 'Which publications does the new subscriber deliver?',
    scene:
      'n1 has published “rain” to the topic news, whose only subscriber is n2. Now n3 subscribes while n4 publishes “snow”.',
    setup: [
      'c1 subscribe news to n2',
      { waitMillis: 100 },
      'c1 publish news=rain to n1',
      { waitMillis: 100 },
      'c1 subscribe news to n3, c2 publish news=snow to n4',
    ],
    answer(cluster) {
      const [publication, other] = cluster.requests.slice(3);
      const result = publication && !other ? fate(publication, cluster) : null;
      if (
        !result?.nodes?.includes('n2') ||
        cluster.where(({ replica }) => replica.applied === 4).length < cluster.servers.length
      )
        return null;
      const outcome = result.nodes.includes('n3')
        ? 'n3 missed rain but delivered snow'
        : 'n3 missed both rain and snow';
      return {
        ...result,
        text: `Only those that are ordered after its subscription: ${outcome}. A topic’s new view is one more step in the sequence of multicasts.`,
      };
    },
    expects: { stops: ['sequence', 'topic-view'], answer: 'published' },
  },
];
