import {
  awaitQuorum,
  carrierDescriber,
  defineWhyNot,
  describeLog,
  describeObstacles,
  explainWait,
  formatList,
  type NodeDescription,
  type NodeState,
  narrator,
  nodeDescription,
  type QuorumMeter,
  valueCell,
} from '../../../kit/internal.ts';
import { durableLinks } from '../../families/agreement/durable-links.ts';
import { type Votes, votersFor } from '../../families/agreement/votes.ts';
import { type BrachaInstance, newBrachaInstance } from '../algorithm/bracha.ts';
import { brachaNode } from '../algorithm/node.ts';
import {
  formatBroadcast,
  instanceOf,
  type Message,
  type Server,
  thresholdsOf,
} from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';
import { copyPresentation } from './replicas.ts';

const latestInstance = (server: Server): BrachaInstance =>
  server.latest === null ? newBrachaInstance : instanceOf(server, server.latest);

/** Returns the leading value's progress towards the server's next threshold. */
const metersOf = (server: Server): readonly QuorumMeter[] => {
  const { echoes, readies, delivered } = latestInstance(server);
  const { id, peers } = server.self;
  const { echo, deliver } = thresholdsOf(server);
  const [messageType, votes, needed] =
    id in readies ? (['ready', readies, deliver] as const) : (['echo', echoes, echo] as const);
  const [value] = Object.values(votes).sort(
    (a, b) => votersFor(votes, b).length - votersFor(votes, a).length,
  );
  if (delivered !== null || value === undefined) return [];
  return [
    {
      label: `${messageType.toUpperCase()} ${value}`,
      messageType,
      have: votersFor(votes, value),
      needed,
      total: peers.length + 1,
    },
  ];
};

const statusOf = (server: Server): string => {
  const { echoes, readies, delivered } = latestInstance(server);
  const { id } = server.self;
  if (delivered !== null) return `delivered ${delivered}`;
  if (id in readies) return `sent READY ${readies[id]}`;
  return id in echoes ? `echoed ${echoes[id]}` : '';
};

const formatVotes = (votes: Votes): string =>
  Object.entries(votes)
    .map(([id, value]) => `${id}: ${value}`)
    .join(', ') || 'none';

/** Describes a server by its latest broadcast. */
export const describeNode = (state: NodeState): NodeDescription => {
  const server = brachaNode.of(state);
  const { latest, delivered, self } = server;
  const instance = latestInstance(server);
  const status = statusOf(server);
  return nodeDescription({
    role: latest?.sender === self.id ? 'Sender' : 'Receiver',
    ...(instance.delivered !== null && { tone: 'done' }),
    belief:
      latest && status
        ? `has ${status} in ${formatBroadcast(latest)}`
        : 'is waiting for a broadcast',
    value: status,
    replica: undefined,
    ...describeLog(delivered, ({ value }) => valueCell(0, value)),
    quorums: metersOf(server),
    fields: {
      broadcast: latest && formatBroadcast(latest),
      ECHO: formatVotes(instance.echoes),
      READY: formatVotes(instance.readies),
      delivered: instance.delivered ?? 'nothing',
    },
  });
};

export const describeMessage = carrierDescriber<Message>(copyPresentation, {
  initial: ({ value }) => ['data', `INITIAL ${value}`],
  echo: ({ value }) => ['vote', `ECHO ${value}`],
  ready: ({ value }) => ['commit', `READY ${value}`],
  ...durableLinks.styles,
});

export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({ text: 'restarts and recovers any votes that it had sent from disk' }),
});

/** Explains why the latest broadcast is not delivered. */
export const whyNot = defineWhyNot(brachaNode.read, (server, around) => {
  const { latest } = server;
  if (latest === null) return [];
  const { echoes, readies } = instanceOf(server, latest);
  const votes = around.id in readies ? readies : echoes;
  return metersOf(server).map(({ label, have, needed }) => {
    const dissenters = Object.keys(votes).filter((id) => !have.includes(id));
    return {
      ...explainWait(
        `Why has ${around.id} not delivered ${formatBroadcast(latest)}?`,
        `it needs ${label} from ${needed} servers and has it from ${formatList(have)}`,
        dissenters.length > 0 ? `${formatList(dissenters)} sent a different value` : '',
        describeObstacles(
          around.others.filter((id) => !(id in votes)),
          around,
        ),
      ),
      ...awaitQuorum(label, { have, needed }, around),
    };
  });
});
