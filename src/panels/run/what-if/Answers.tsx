import { useEffect, useRef, useState } from 'react';
import {
  type CaseResult,
  type CaseTable,
  cellsOf,
  commonResult,
  explainNoCases,
  linkToTrial,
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

/** A table's results, and the reason for the chosen one. */
export const Answers = ({ onPlay, scenario, ...props }: AnswersProps) => {
  const { onReveal, protocol, revealed, table } = props;
  const [picked, setPicked] = useState<Scenario>();
  const [clicked, setClicked] = useState<Element | null>(null);
  const reason = useRef<HTMLDivElement>(null);
  // Below a tall table, show as much of the reason as leaves its cell visible.
  useEffect(() => {
    if (clicked)
      for (const each of [reason.current, clicked]) each?.scrollIntoView({ block: 'nearest' });
  }, [clicked]);
  if (table.rows.length === 0) return <p>{explainNoCases(table)}</p>;
  const chosen = chooseCase(picked ?? scenario, table, revealed);
  const onChoose = (result: CaseResult, link: Element): void => {
    setClicked(link);
    if (onPlay) onPlay(table, result);
    else setPicked(scenarioOf(table, result.trials[0]));
    // This also keeps the cells revealed if the case has other settings.
    const index = cellsOf(table).findIndex(({ results }) => results.includes(result));
    if (revealed) onReveal([...revealed.filter((each) => each !== index), index]);
  };
  const common = revealed ? null : commonResult(table);
  const grid = { ...props, chosen: chosen?.result, onChoose };
  return (
    <>
      {common === null ? (
        <Grid {...grid} />
      ) : (
        <>
          <p>Every case that was tried has the same result:</p>
          <div className={styles['cell']}>
            <ResultLink {...grid} name="Every case" result={common} />
          </div>
        </>
      )}
      {chosen && (
        <CaseReason
          {...chosen}
          ref={reason}
          link={onPlay ? null : linkToTrial(protocol, table, chosen.trial)}
        />
      )}
    </>
  );
};
