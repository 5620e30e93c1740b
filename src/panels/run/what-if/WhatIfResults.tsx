import { useEffect, useRef, useState } from 'react';
import {
  explainNoCases,
  failureScopeOf,
  formatCertaintyMark,
  linkToTrial,
  listRepeatedCellIndices,
  resultSharedByAllCases,
  scenarioOfTrial,
  type TrialsWithSameResult,
  type WhatIfTable,
  whatIfCellsOf,
} from '../../../narration/what-if.ts';
import { whatIfCaseOfScenario } from '../../../session/free-play/play-case.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { WhatIfCaseReason } from './WhatIfCaseReason.tsx';
import styles from './WhatIfCases.module.css';
import { ResultLink, WhatIfGrid, type WhatIfGridProps } from './WhatIfGrid.tsx';

export interface WhatIfResultsProps extends Omit<WhatIfGridProps, 'chosen' | 'onChoose'> {
  /** The current scenario. If it is one of the table's cases, that case is highlighted. */
  readonly scenario: Scenario;
  /** Plays a result's run on this page. If undefined, the explanation of the result links to the run instead. */
  readonly onPlay?: ((table: WhatIfTable, result: TrialsWithSameResult) => void) | undefined;
}

const NO_CHOICE = 'The reason for the case that you choose appears here.';
const MUST_LEGEND =
  'A result marked “must” follows from the algorithm; the others are what these runs happened to do.';

/**
 * Returns how many cells were revealed together with the last one, just before it, because they have the same
 * explanation.
 */
const countRepeats = (table: WhatIfTable, revealed: readonly number[]): number => {
  const repeats = listRepeatedCellIndices(table);
  const first = revealed.findLastIndex(
    (cell, index) => !repeats.includes(cell) || revealed[index - 1] !== cell - 1,
  );
  return revealed.length - 1 - first;
};

/** A What if table's results, with the explanation of the chosen case. */
export const WhatIfResults = ({ onPlay, scenario, ...props }: WhatIfResultsProps) => {
  const { onReveal, protocol, revealed, table } = props;
  const [picked, setPicked] = useState<Scenario>();
  const frame = useRef<HTMLDivElement>(null);
  const lastRevealed = revealed?.at(-1);
  const isShown = whatIfCellsOf(table)[lastRevealed ?? -1]?.results[0] !== undefined;
  // Scroll to the last revealed cell, which a presenter's remote control can reveal while it is out of view. Do not
  // scroll if the cell is hovered or focused, because the user chose it.
  useEffect(() => {
    if (lastRevealed === undefined || !isShown) return;
    const cell = frame.current?.querySelectorAll('tbody td')[lastRevealed];
    if (!cell?.matches(':hover, :focus-within')) cell?.scrollIntoView({ block: 'nearest' });
  }, [lastRevealed, isShown]);
  if (table.rows.length === 0) return <p>{explainNoCases(table)}</p>;
  const chosen = whatIfCaseOfScenario(picked ?? scenario, table, revealed);
  const onChoose = (result: TrialsWithSameResult): void => {
    if (onPlay) onPlay(table, result);
    else setPicked(scenarioOfTrial(table, result.trials[0]));
    // Move the chosen cell to the end of `revealed`. Setting the list again also keeps the cells revealed if the chosen
    // case has different settings.
    const index = whatIfCellsOf(table).findIndex(({ results }) => results.includes(result));
    if (revealed) onReveal([...revealed.filter((each) => each !== index), index]);
  };
  const common = revealed ? null : resultSharedByAllCases(table);
  const grid = { ...props, chosen: chosen?.result, onChoose };
  // A table of failures omits the explanation, which is the last caption of the case's run anyway, so the grid gets all
  // the space.
  if (onPlay && failureScopeOf(table.question))
    return (
      <div ref={frame} className={styles['alone']}>
        <WhatIfGrid {...grid} />
      </div>
    );
  return (
    <div ref={frame} className={styles['answers']}>
      {common === null ? (
        <WhatIfGrid {...grid} />
      ) : (
        <div>
          <p>Every case that was tried has the same result:</p>
          <div className={styles['cell']}>
            <ResultLink
              {...grid}
              name="Every case"
              result={common}
              mark={formatCertaintyMark(...whatIfCellsOf(table))}
            />
          </div>
        </div>
      )}
      <div className={styles['dock']} tabIndex={chosen ? 0 : undefined}>
        {chosen ? (
          <WhatIfCaseReason
            {...chosen}
            repeatCount={countRepeats(table, revealed ?? [])}
            link={onPlay ? null : linkToTrial(protocol, table, chosen.trial)}
          />
        ) : (
          <p className={styles['hint']}>
            {whatIfCellsOf(table).some(({ reason }) => reason?.must)
              ? `${NO_CHOICE} ${MUST_LEGEND}`
              : NO_CHOICE}
          </p>
        )}
      </div>
    </div>
  );
};
