import type { LogCell } from '../../sim/protocol/descriptions.ts';
import type { FigureBox, GridDiagram } from '../../sim/protocol/figure.ts';
import type { FigureInput } from '../../sim/protocol/parts/presentation.ts';
import { cellColour } from './colours.ts';
import { nodeHeading } from './input.ts';

const MAX_COLUMNS = 12;

/** The grid widens in steps, so that its cells keep their size as most entries arrive. */
const COLUMN_STEPS = [5, 8, MAX_COLUMNS];

/** Returns the ends of the servers' logs, aligned by index. `customise` overrides parts of a cell. */
export const logGrid = (
  input: FigureInput,
  customise: (cell: LogCell) => Partial<FigureBox> = () => ({}),
): GridDiagram => {
  const { nodes, protocol } = input;
  const logs = nodes.map(({ id, state }) => {
    const { log, logLength } = protocol.describeNode(state);
    return { id, log, length: log.at(-1)?.index ?? logLength };
  });
  const longest = Math.max(0, ...logs.map(({ length }) => length));
  const last = COLUMN_STEPS.find((step) => step >= longest) ?? longest;
  const count = Math.min(last, MAX_COLUMNS);
  const indices = Array.from({ length: count }, (_, column) => last - count + 1 + column);
  return {
    kind: 'grid',
    axis: 'index',
    log: '',
    columns: indices.map((index) => ({ label: `${index}` })),
    rows: logs.map(({ id, log, length }) => ({
      ...nodeHeading(input, id),
      cells: indices.map((index): FigureBox | null => {
        const cell = log.find((each) => each.index === index);
        // Only a prefix is compacted. A later index without a cell is a hole.
        const isCompacted = index <= length && log.every((each) => each.index > index);
        if (cell === undefined) return isCompacted ? { text: '…', style: 'tinted' } : null;
        return {
          text: cell.label,
          ...(cell.value === undefined
            ? { shortText: `${protocol.epochWord.charAt(0)}${cell.epoch}` }
            : {}),
          details: [`${protocol.epochWord} ${cell.epoch}`].filter((it) => it !== cell.label),
          colour: cellColour(cell),
          style: cell.committed ? 'filled' : 'outlined',
          ...customise(cell),
        };
      }),
    })),
    legend: { filled: 'committed', outlined: 'not known to be committed', tinted: 'compacted' },
  };
};
