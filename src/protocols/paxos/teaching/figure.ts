import {
  type FigureBox,
  type Figures,
  formatCount,
  type GridDiagram,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import type { Message } from '../algorithm/state.ts';
import { type BallotRow, ballotTable, describeBallots } from './ballot-table.ts';

const PHASES = {
  prepare: '1a prepare',
  promise: '1b promise',
  accept: '2a accept',
  accepted: '2b accepted',
} as const;
/** The number of proposals that fit below the sequence diagram. */
const RECENT_PROPOSALS = 3;

const statusOf = ({ isChosen, isPromisedByMajority }: BallotRow): string => {
  if (isChosen) return 'chosen';
  return isPromisedByMajority ? 'prepared' : '';
};

/** Returns the ballot that chose the value and then the latest ones, because a short panel shows only the top row. */
const recentRows = (rows: readonly BallotRow[]): readonly BallotRow[] => {
  const chosen = rows.find(({ isChosen }) => isChosen);
  return [...new Set([...(chosen ? [chosen] : []), ...rows.toReversed()])].slice(
    0,
    RECENT_PROPOSALS,
  );
};

/** The two phases, and what each acceptor has promised and accepted in each ballot. */
export const figures: Figures = (input) => {
  const picture = ballotTable(input.nodes);
  const { acceptors, majority, rows, hidden } = picture;
  const ballots = (shown: readonly BallotRow[]): GridDiagram => ({
    kind: 'grid',
    columns: acceptors.map(({ id, isDown }) => ({ label: isDown ? `${id} (down)` : id, node: id })),
    rows: shown.map((row) => ({
      label: `ballot ${row.number}`,
      detail: statusOf(row),
      colour: { epoch: row.number },
      isHighlighted: row.isChosen,
      cells: acceptors.map(({ id }, column): FigureBox | null => {
        const mark = row.marks[column];
        const shared = { colour: { epoch: row.number }, isMarked: row.shared.includes(id) };
        const value = row.value ?? '';
        if (mark === 'accepted')
          return { ...shared, text: value, colour: { value }, copy: { id: value } };
        return mark === 'promised' ? { ...shared, text: 'promised', style: 'dashed' } : null;
      }),
    })),
    legend: {
      outlined: 'accepted',
      filled: 'accepted, and known to be chosen',
      marked: 'also in the majority that chose the value',
    },
  });
  const phases = sequenceDiagram<Message>(input, {
    phases: PHASES,
    normalCase: ['request', ...Object.values(PHASES), 'reply'],
  });
  const subtitle = `majority: ${majority} of ${acceptors.length}`;
  return [
    {
      id: 'phases',
      title: 'Phases',
      subtitle,
      diagrams: rows.length === 0 ? [phases] : [phases, ballots(recentRows(rows))],
    },
    {
      id: 'all-ballots',
      title: 'All ballots',
      subtitle,
      diagrams: [ballots(rows)],
      notes: [
        ...describeBallots(picture),
        ...(hidden > 0 ? [`${formatCount(hidden, 'earlier ballot')} not shown.`] : []),
      ],
    },
  ];
};
