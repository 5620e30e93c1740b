import {
  type Figures,
  formatTruncatedList,
  type GraphDiagram,
  type GraphVertex,
  logGrid,
  replicaHoldings,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import type { Message } from '../algorithm/state.ts';
import { chainPicture, type Link } from './chain-picture.ts';
import { replicaData } from './replicas.ts';

const MAX_KEYS = 3;

const vertexOf = ({ id, role, isDown, keys, sent }: Link, layer: number): GraphVertex => ({
  id,
  layer,
  nodes: [id],
  text: `${id} ${isDown ? 'down' : role.toLowerCase()}`,
  details: keys
    .slice(0, MAX_KEYS)
    .map(
      ({ key, versions }) =>
        `${key}=${versions.map(({ value, isDirty }) => (isDirty ? `${value} (dirty)` : value)).join(', ')}`,
    ),
  colour: isDown ? 'bad' : 'accent',
  style: isDown ? 'dashed' : 'outlined',
  caption:
    sent.length === 0
      ? ''
      : `Sent list: ${formatTruncatedList(
          sent.map(({ text }) => text),
          2,
        )}`,
});

/** The chain from head to tail with each server's versions, and the messages that travel along it. */
export const figures: Figures = (input) => {
  const { links, sentences } = chainPicture(input.nodes);
  const chain: GraphDiagram = {
    kind: 'graph',
    direction: 'right',
    vertices: links.map(vertexOf),
    edges: links.slice(1).map(({ id }, index) => ({ from: links[index]?.id ?? id, to: id })),
  };
  const copies = input.nodes.flatMap(({ state }) => replicaHoldings(replicaData(state)).copies);
  // The usual short text, `c1` for configuration 1, would read as a client's name.
  const histories = logGrid(input, ({ label }) => ({
    details: [],
    shortText: copies.find((copy) => copy.label === label)?.value ?? label,
  }));
  // A removed server's pending updates may conflict with the chain's.
  const outside = histories.rows.filter(
    ({ cells, isDown, node }) =>
      !isDown &&
      links.every(({ id }) => id !== node) &&
      cells.some((cell) => cell?.style === 'outlined'),
  );
  const messages = sequenceDiagram<Message>(input, {
    phases: {
      received: null,
      ack: 'ack',
      catchUp: 'catch-up',
      versionQuery: 'version-query',
      versionReply: 'version',
      newPredecessor: 'reconfigure',
      newSuccessor: 'reconfigure',
    },
  });
  return [
    {
      id: 'chain',
      title: 'Chain',
      diagrams: [
        chain,
        {
          ...histories,
          axis: 'update',
          rows: [
            ...links.flatMap(({ id }) => histories.rows.filter(({ node }) => node === id)),
            ...outside,
          ],
          legend: {
            ...histories.legend,
            filled: 'known to have reached the tail',
            outlined: 'pending',
          },
        },
      ],
      notes: sentences,
    },
    { id: 'messages', title: 'Messages', diagrams: [messages] },
  ];
};
