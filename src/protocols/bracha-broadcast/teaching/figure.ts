import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  nodeHeading,
  type RequestMessage,
  recentEvents,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { byzantineLimit, type Votes, votersFor } from '../../families/agreement/votes.ts';
import { brachaThresholds, newBrachaInstance } from '../algorithm/bracha.ts';
import { brachaNode } from '../algorithm/node.ts';
import { instanceOf, type Message, thresholdsOf } from '../algorithm/state.ts';

/** Shows a tally such as `2 for x, 1 for y`, shaded by the leading value's progress. */
const tallyBox = (votes: Votes, needed: number): FigureBox | null => {
  const tally = [...new Set(Object.values(votes))]
    .sort()
    .map((value) => ({ value, count: votersFor(votes, value).length }))
    .sort((a, b) => b.count - a.count);
  const [first] = tally;
  if (first === undefined) return null;
  return {
    text: tally.map(({ value, count }) => `${count} for ${value}`).join(', '),
    shortText: tally.map(({ value, count }) => `${value}: ${count}`).join(', '),
    colour: tally[1]?.count === first.count ? 'neutral' : { value: first.value },
    style: first.count >= needed ? 'filled' : 'outlined',
    nodes: Object.keys(votes),
  };
};

/** The three phases, and each server's tallies in the latest broadcast. */
export const figures: Figures = (input) => {
  const servers = input.nodes.map(({ state }) => brachaNode.of(state));
  const start = recentEvents(input).findLast(
    (record) =>
      record.kind === 'deliver' &&
      record.message.message.type === 'request' &&
      (record.message.message as RequestMessage).operation.kind === 'broadcast(value)',
  );
  const shown =
    brachaNode.read(start?.after ?? null)?.own ?? servers.find(({ latest }) => latest)?.latest;
  const { echo, deliver } = servers[0] ? thresholdsOf(servers[0]) : brachaThresholds(1);
  const tallies: GridDiagram = {
    kind: 'grid',
    columns: [
      { label: 'ECHOs', detail: `needs ${echo}` },
      { label: 'READYs', detail: `needs ${deliver}` },
      { label: 'Delivered' },
    ],
    rows: servers.map((server) => {
      const {
        echoes,
        readies,
        delivered: value,
      } = shown ? instanceOf(server, shown) : newBrachaInstance;
      return {
        ...nodeHeading(input, server.self.id),
        cells: [
          tallyBox(echoes, echo),
          tallyBox(readies, deliver),
          value === null ? null : { text: value, colour: { value }, style: 'filled' },
        ],
      };
    }),
    legend: { outlined: 'below the threshold', filled: 'threshold reached' },
  };
  const phases = sequenceDiagram<Message>(input, {
    normalCase: ['request', 'initial', 'echo', 'ready', 'reply'],
  });
  return [
    {
      id: 'echo-and-ready',
      title: 'Echo and ready',
      subtitle: `n = ${servers.length}, f = ${byzantineLimit(servers.length)}`,
      diagrams: [phases, tallies],
    },
  ];
};
