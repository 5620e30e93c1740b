import {
  type FigureBox,
  type FigureInput,
  type Figures,
  type GridDiagram,
  type NodeId,
  type RequestMessage,
  recentEvents,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { dependencyFigure, sessionTokens } from '../../families/causal/presentation.ts';
import { formatVector, type Vector } from '../../families/causal/vectors.ts';
import { replicaNode } from '../algorithm/replica.ts';
import { failedCheck } from '../algorithm/sessions.ts';
import type { Message, Session } from '../algorithm/state.ts';

const vectorBox = (vector: Vector, isCompared: boolean): FigureBox => ({
  text: formatVector(vector),
  ...(vector.some((count) => count > 0) ? { colour: 'accent', style: 'tinted' } : {}),
  ...(isCompared ? { colour: 'bad', style: 'tinted', isMarked: true } : {}),
});

/** Returns the check that the latest request failed, unless its replica has caught up since. */
const latestFailure = (input: FigureInput) => {
  const record = recentEvents(input).findLast(
    (each) => each.kind === 'deliver' && each.message.message.type === 'request',
  );
  if (record?.kind !== 'deliver') return null;
  const { from: client, to: replica, message } = record.message;
  const server = replicaNode.read(input.nodes.find(({ id }) => id === replica)?.state ?? null);
  const check = server && failedCheck(server, message as RequestMessage); // narrowed by `type`
  return server && check && { ...check, client, replica, has: server.vector };
};

/** The clients' requests, below the version vectors of the replicas and of the sessions. */
export const figures: Figures = (input) => {
  const tokens = sessionTokens<Session>(input);
  const failure = latestFailure(input);
  const isNeeded = (client: NodeId, set: string): boolean =>
    failure?.client === client && failure.set === set;
  const replicas: GridDiagram = {
    kind: 'grid',
    columns: input.nodes.map(({ id }) => ({ label: id, node: id })),
    rows: [
      {
        label: 'version',
        detail: 'vector',
        cells: input.nodes.map(({ id, state }) =>
          vectorBox(replicaNode.of(state).vector, id === failure?.replica),
        ),
      },
    ],
  };
  const sessions: GridDiagram = {
    kind: 'grid',
    columns: [{ label: 'write vector' }, { label: 'read vector' }],
    rows: tokens.map(([client, { read, write }]) => ({
      label: client,
      node: client,
      cells: [
        vectorBox(write, isNeeded(client, 'write')),
        vectorBox(read, isNeeded(client, 'read')),
      ],
    })),
  };
  return [
    {
      id: 'sessions',
      title: 'Sessions',
      diagrams: [
        replicas,
        ...(tokens.length > 0 ? [sessions] : []),
        sequenceDiagram<Message>(input, { normalCase: ['request', 'reply'] }),
      ],
      notes:
        failure === null
          ? []
          : [
              `${failure.replica}’s vector ${formatVector(failure.has)} does not cover ${failure.client}’s ${failure.set} vector ${formatVector(failure.needed)}.`,
            ],
    },
    dependencyFigure(input),
  ];
};
