import { type Figures, logGrid, sequenceDiagram } from '../../../kit/internal.ts';

/** The relayed writes, above the order in which each replica executed them. */
export const figures: Figures = (input) => {
  const order = logGrid(input, () => ({ details: [] }));
  return [
    {
      id: 'delivery-and-execution-order',
      title: 'Delivery and execution order',
      diagrams: [
        sequenceDiagram(input),
        { ...order, axis: 'order', legend: { filled: 'executed' } },
      ],
    },
  ];
};
