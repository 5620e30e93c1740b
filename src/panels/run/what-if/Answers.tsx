import { useEffect, useRef, useState } from 'react';
import {
  type CaseResult,
  type CaseTable,
  cellsOf,
  commonResult,
  explainNoCases,
  failureScopeOf,
  formatMark,
  linkToTrial,
  listRepeats,
  scenarioOf,
} from '../../../narration/what-if.ts';
import { chooseCase } from '../../../session/free-play/play-case.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { CaseReason } from './CaseReason.tsx';
import styles from './Cases.module.css';
import { Grid, type GridProps, ResultLink } from './Grid.tsx';

export interface AnswersProps extends Omit<GridProps, 'chosen' | 'onChoose'> {
  /** The scenario whose case is marked. */
  readonly scenario: Scenario;
  /** Plays a result in place. Without it, the reason links to the run. */
  readonly onPlay?: ((table: CaseTable, result: CaseResult) => void) | undefined;
}

const NO_CHOICE = 'The reason for the case that you choose appears here.';
const MUST_LEGEND =
  'A result marked “must” follows from the algorithm; the others are what these runs happened to do.';

/** Returns how many cells before the last revealed one came with it, because they have its reason. */
const countRepeats = (table: CaseTable, revealed: readonly number[]): number => {
  const repeats = listRepeats(table);
  const first = revealed.findLastIndex(
    (cell, index) => !repeats.includes(cell) || revealed[index - 1] !== cell - 1,
  );
  return revealed.length - 1 - first;
};

/** A table's results, and the reason for the chosen one. */
export const Answers = ({ onPlay, scenario, ...props }: AnswersProps) => {
  const { onReveal, protocol, revealed, table } = props;
  const [picked, setPicked] = useState<Scenario>();
  const frame = useRef<HTMLDivElement>(null);
  const lastRevealed = revealed?.at(-1);
  const isShown = cellsOf(table)[lastRevealed ?? -1]?.results[0] !== undefined;
  // A remote can reveal a cell that is scrolled out of view. One that the user has chosen has the focus, and stays still.
  useEffect(() => {
    if (lastRevealed === undefined || !isShown) return;
    const cell = frame.current?.querySelectorAll('tbody td')[lastRevealed];
    if (!cell?.matches(':hover, :focus-within')) cell?.scrollIntoView({ block: 'nearest' });
  }, [lastRevealed, isShown]);
  if (table.rows.length === 0) return <p>{explainNoCases(table)}</p>;
  const chosen = chooseCase(picked ?? scenario, table, revealed);
  const onChoose = (result: CaseResult): void => {
    if (onPlay) onPlay(table, result);
    else setPicked(scenarioOf(table, result.trials[0]));
    // This also keeps the cells revealed if the case has other settings.
    const index = cellsOf(table).findIndex(({ results }) => results.includes(result));
    if (revealed) onReveal([...revealed.filter((each) => each !== index), index]);
  };
  const common = revealed ? null : commonResult(table);
  const grid = { ...props, chosen: chosen?.result, onChoose };
  // A failure's run ends on its reason, so the grid can have the room.
  if (onPlay && failureScopeOf(table.question))
    return (
      <div ref={frame} className={styles['alone']}>
        <Grid {...grid} />
      </div>
    );
  return (
    <div ref={frame} className={styles['answers']}>
      {common === null ? (
        <Grid {...grid} />
      ) : (
        <div>
          <p>Every case that was tried has the same result:</p>
          <div className={styles['cell']}>
            <ResultLink
              {...grid}
              name="Every case"
              result={common}
              mark={formatMark(...cellsOf(table))}
            />
          </div>
        </div>
      )}
      <div className={styles['dock']} tabIndex={chosen ? 0 : undefined}>
        {chosen ? (
          <CaseReason
            {...chosen}
            repeatCount={countRepeats(table, revealed ?? [])}
            link={onPlay ? null : linkToTrial(protocol, table, chosen.trial)}
          />
        ) : (
          <p className={styles['hint']}>
            {cellsOf(table).some(({ reason }) => reason?.must)
              ? `${NO_CHOICE} ${MUST_LEGEND}`
              : NO_CHOICE}
          </p>
        )}
      </div>
    </div>
  );
};
