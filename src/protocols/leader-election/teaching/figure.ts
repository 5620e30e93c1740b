import { type FigureBox, type Figures, sequenceDiagram } from '../../../kit/internal.ts';
import { electionNode } from '../algorithm/node.ts';
import type { Message } from '../algorithm/state.ts';

/** The election's messages, above the leader that each server recognises. */
export const figures: Figures = (input) => {
  const cells = input.nodes.map(({ id, state, status }): FigureBox => {
    const { leader } = electionNode.of(state);
    if (status === 'down') return { text: 'down', style: 'dashed' };
    if (leader === null) return { text: 'none', style: 'dashed' };
    return {
      text: leader,
      colour: { value: leader },
      style: leader === id ? 'filled' : 'outlined',
    };
  });
  const isRing = input.nodes.some(
    ({ state }) => electionNode.of(state).self.parameters.algorithm === 'ring',
  );
  return [
    {
      id: 'election',
      title: 'Election',
      subtitle: isRing ? 'ring algorithm' : 'bully algorithm',
      diagrams: [
        sequenceDiagram<Message>(input, {
          phases: {
            request: null,
            reply: null,
            candidate: 'election',
            coordinator: ({ id }) => `${id} wins`,
          },
          normalCase: isRing ? ['election', 'elected'] : [],
        }),
        {
          kind: 'grid',
          columns: input.nodes.map(({ id }) => ({ label: id, node: id })),
          rows: [{ label: 'leader', cells }],
        },
      ],
    },
  ];
};
