import { useDeferredValue } from 'react';
import { ProblemPageFrame } from '../typed-problem/ProblemPageFrame.tsx';
import { VerdictSlotContext } from '../typed-problem/ProblemVerdict.tsx';
import type { UserEnteredProblem } from '../typed-problem/problem-link.ts';
import { HistoryVerdicts } from './HistoryVerdicts.tsx';
import { ParsedTableGrid } from './ParsedTableGrid.tsx';
import styles from './RecordedHistory.module.css';
import { GlobalSerializabilityVerdict, ScheduleVerdicts } from './ScheduleVerdicts.tsx';
import { useParsedUserText } from './use-parsed-user-text.ts';

interface HistoryCheckerProps {
  readonly problem: UserEnteredProblem;
  readonly onChange: (problem: UserEnteredProblem) => void;
  /** Reads every text as a schedule of transactions. */
  readonly isForSchedules?: boolean;
}

/** Draws histories or schedules as they are typed, and judges them by every criterion. */
export const HistoryChecker = ({
  problem,
  onChange,
  isForSchedules = false,
}: HistoryCheckerProps) => {
  const text = useDeferredValue(problem.text);
  const { headings, reading, table, ...grid } = useParsedUserText(
    { ...problem, text },
    isForSchedules,
  );
  const reads = reading.kind === 'problem' ? [] : [...reading.reads];
  const question = {
    criterion: problem.criterion,
    hidesAnswer: problem.hidesAnswer ?? false,
    onChoose: (criterion: string) => onChange({ ...problem, criterion }),
  };
  const parts = [...reads.entries()].map(([index, read]) => (
    <div key={index}>
      {reads.length > 1 && <h2 className={styles['label']}>{read.label}</h2>}
      {'history' in read ? (
        <HistoryVerdicts title={read.label || 'History'} read={read} {...question} />
      ) : (
        <ScheduleVerdicts
          title={reads.length > 1 ? read.label : 'Schedule'}
          read={read}
          {...question}
        />
      )}
    </div>
  ));
  return (
    <ProblemPageFrame
      page={isForSchedules ? 'isolation' : 'history'}
      label={isForSchedules ? 'Schedule' : 'History, one line per process'}
      problem={problem}
      onChange={onChange}
      reading={reading}
    >
      {table && (
        <ParsedTableGrid
          table={table}
          reading={reading}
          {...grid}
          onCorrect={(next) => onChange({ ...problem, table: { ...next, headings } })}
        />
      )}
      {reading.kind === 'schedule' && (
        <GlobalSerializabilityVerdict reads={reading.reads} hidesAnswer={question.hidesAnswer} />
      )}
      {reads.length > 1 ? <VerdictSlotContext value={null}>{parts}</VerdictSlotContext> : parts}
    </ProblemPageFrame>
  );
};
