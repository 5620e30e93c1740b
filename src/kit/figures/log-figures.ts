import type { Figures } from '../../sim/protocol/parts/presentation.ts';
import { logGrid } from './log-grid.ts';
import { sequenceDiagram } from './sequence.ts';

/** The figures of a protocol that names its log. */
export const figures: Figures = (input) => [
  { id: 'logs-by-index', title: 'Logs by index', showsLogs: true, diagrams: [logGrid(input)] },
  { id: 'messages', title: 'Messages', diagrams: [sequenceDiagram(input)] },
];
