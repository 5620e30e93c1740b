import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  nodeHeading,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { pbftNode } from '../algorithm/pbft.ts';
import type { Message } from '../algorithm/replica.ts';
import { numberGrid } from './number-grid.ts';

const STYLES = {
  'pre-prepared': 'dashed',
  prepared: 'outlined',
  committed: 'tinted',
  executed: 'filled',
} as const;

/** The phases as in Figure 1 of the paper, and each replica's progress by sequence number. */
export const figures: Figures = (input) => {
  const replica = pbftNode.read(input.nodes[0]?.state ?? null);
  if (replica === null) return [];
  const { group, self } = replica;
  const subtitle = `n = ${group.replicas.length}, f = ${group.faulty}, quorum ${group.quorum}`;
  const phases = sequenceDiagram<Message>(input, {
    phases: {
      prePrepare: 'pre-prepare',
      viewChange: 'view-change',
      newView: 'new-view',
      state: 'state transfer',
    },
    normalCase: ['request', 'pre-prepare', 'prepare', 'commit', 'reply'],
  });
  const { columns, rows, sentences } = numberGrid(input.nodes);
  const logs: GridDiagram = {
    kind: 'grid',
    axis: 'sequence',
    log: '',
    columns: columns.map(({ number, begins, isCarried }) => ({
      label: `${number}`,
      detail: begins === null ? '' : 'new view',
      isHighlighted: isCarried,
    })),
    rows: rows.map(({ id, cells }) => ({
      ...nodeHeading(input, id),
      cells: cells.map(({ phase, text, view }): FigureBox | null => {
        if (phase === 'nothing') return null;
        if (view === null) return { text: '…', style: STYLES[phase] };
        return { text, details: [`view ${view}`], colour: { value: text }, style: STYLES[phase] };
      }),
    })),
    legend: {
      dashed: 'pre-prepared',
      outlined: 'prepared',
      tinted: 'committed',
      filled: 'executed',
    },
  };
  // The optimisations and a disabled rule change the number of replies that a client needs.
  const isBasic =
    !self.parameters.readOnly &&
    !self.parameters.tentative &&
    self.rules['pbft/equal-answers'] !== false;
  const steps = phases.steps.map((step) =>
    isBasic && step === 'reply' ? `reply (${group.faulty + 1} must match)` : step,
  );
  // After a view change, what matters is which requests kept their sequence numbers.
  const hasChangedView = phases.steps.includes('new-view') && phases.steps.at(-1) === 'reply';
  return [
    { id: 'phases', title: 'Phases', subtitle, diagrams: [{ ...phases, steps }] },
    {
      id: 'sequence-numbers',
      title: 'Sequence numbers',
      subtitle,
      diagrams: [logs],
      notes: sentences,
      isPreferred: hasChangedView,
    },
  ];
};
