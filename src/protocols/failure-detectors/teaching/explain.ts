import {
  defineWhyNot,
  describeObstacles,
  explainWait,
  formatDuration,
  formatList,
  formatPreview,
  messageDescriber,
  type NodeState,
  narrator,
  nodeDescription,
  type WireMessage,
} from '../../../kit/internal.ts';
import { detectorNode, type Message, suspectsOf } from '../algorithm/node.ts';
import { cite, DETECTORS, detectorNames, rules } from '../paper.ts';
import { suspectedPeers } from './replicas.ts';

const describeNode = (state: NodeState) => {
  const observer = detectorNode.of(state);
  const suspects = suspectedPeers(observer);
  return nodeDescription({
    ...(suspects.length === 0
      ? { role: 'Monitoring', belief: 'trusts every peer' }
      : {
          role: 'Suspecting',
          belief: `suspects ${formatList(suspects)} in at least one detector`,
        }),
    items: [],
    suspects,
    value: formatPreview(suspects.map((id) => `${id}?`)),
    replica: undefined,
    fields: {
      generation: observer.self.incarnation,
      counter: observer.counter,
      ...Object.fromEntries(
        DETECTORS.map((detector) => [
          `${detector}Suspects`,
          formatList(suspectsOf(observer, detector)) || 'nobody',
        ]),
      ),
      'gossip table': observer.table
        .map(({ id, gossiped }) => `${id}: ${gossiped.counter}`)
        .join(', '),
    },
  });
};

const labelMessage = messageDescriber<Message>({
  heartbeat: ({ beat }) => ['heartbeat', `HEARTBEAT ${beat.counter}`],
  gossip: () => ['data', 'GOSSIP counters'],
});

const whyNot = defineWhyNot(detectorNode.read, ({ table }, around) =>
  table.flatMap(({ id, suspectedBy, timeouts }) => {
    const waiting = DETECTORS.filter((detector) => !suspectedBy.includes(detector)).map(
      (detector) =>
        `${detectorNames[detector].toLowerCase()} (${formatDuration(timeouts[detector])})`,
    );
    if (around.reach(id) === 'down' && waiting.length > 0)
      return [
        explainWait(
          `Why does ${around.id} still trust ${id}?`,
          'a crash can only be inferred from silence',
          `the silence is still too short for ${formatList(waiting)}`,
        ),
      ];
    return suspectedBy.length === 0
      ? []
      : [
          {
            ...explainWait(
              `Why does ${around.id} not trust ${id}?`,
              'no new heartbeat has arrived in time',
              describeObstacles([id], around),
            ),
            statement: `for a new heartbeat from ${id}`,
            peers: [id],
          },
        ];
  }),
);

/** How the page draws and explains the detectors. */
export const presentation = {
  ringTimer: 'tick',
  describeNode,
  describeMessage: (message: WireMessage) => ({
    ...labelMessage(message),
    isRoutine: message.type === 'gossip' || message.type === 'heartbeat',
  }),
  describePart: () => ({ text: 'keeps monitoring', brief: 'monitoring', able: true }),
  narrate: narrator(rules, cite, {
    joinsNotes: true,
    onRestart: ({ incarnation }) => ({
      text: `restarts in generation ${incarnation} and trusts every peer`,
    }),
  }),
  whyNot,
  loadFigure: () => import('./figure.ts'),
};
