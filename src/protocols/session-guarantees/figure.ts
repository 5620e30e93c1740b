import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  sequenceDiagram,
} from '../../kit/internal.ts';
import { dependencyFigure, sessionTokens } from '../families/causal/presentation.ts';
import { formatVector, type Vector } from '../families/causal/vectors.ts';
import { replicaNode } from './replica.ts';
import type { Message, Session } from './state.ts';

const vectorBox = (vector: Vector): FigureBox => ({
  text: formatVector(vector),
  ...(vector.some((count) => count > 0) ? { colour: 'accent', style: 'tinted' } : {}),
});

/** The clients' requests, below the version vectors of the replicas and of the sessions. */
export const figures: Figures = (input) => {
  const tokens = sessionTokens<Session>(input);
  const replicas: GridDiagram = {
    kind: 'grid',
    columns: input.nodes.map(({ id }) => ({ label: id, node: id })),
    rows: [
      {
        label: 'version',
        detail: 'vector',
        cells: input.nodes.map(({ state }) => vectorBox(replicaNode.of(state).vector)),
      },
    ],
  };
  const sessions: GridDiagram = {
    kind: 'grid',
    columns: [{ label: 'write vector' }, { label: 'read vector' }],
    rows: tokens.map(([client, { read, write }]) => ({
      label: client,
      node: client,
      cells: [write, read].map(vectorBox),
    })),
  };
  return [
    {
      title: 'Sessions',
      diagrams: [
        replicas,
        ...(tokens.length > 0 ? [sessions] : []),
        sequenceDiagram<Message>(input, { normalCase: ['request', 'reply'] }),
      ],
    },
    dependencyFigure(input),
  ];
};
