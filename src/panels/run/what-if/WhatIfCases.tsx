import { type ReactNode, useCallback, useState } from 'react';
import { hasManualTimeouts } from '../../../narration/setup.ts';
import {
  AUTOMATIC_TIMEOUTS_NOTE,
  DEFAULT_WHAT_IF_QUESTION,
  describeTrials,
  FAILURE_TABLE_DESCRIPTION,
  failureScopeOf,
  findProtocolQuestion,
  loadWhatIfTables,
  NEEDS_REGIONS_NOTE,
  supportedFollowUpsOf,
  supportsFailureTable,
  WHAT_IF_FOLLOW_UPS,
  type WhatIfQuestion,
  type WhatIfTable,
  whatIfTableRequestOf,
} from '../../../narration/what-if.ts';
import type { Tables } from '../../../sim/protocol/tables.ts';
import { isPlaced } from '../../../sim/scenario/regions.ts';
import { Button } from '../../../ui/Button.tsx';
import { Stale } from '../../../ui/Stale.tsx';
import { useAsync } from '../../common/use-async.ts';
import { usePersistentJob } from '../../common/use-job.ts';
import type { WhatIfTableJob } from './table-job.ts';
import styles from './WhatIfCases.module.css';
import { QuestionWordMenu, WhatIfQuestionLine } from './WhatIfQuestionLine.tsx';
import { WhatIfResults, type WhatIfResultsProps } from './WhatIfResults.tsx';

interface WhatIfCasesProps extends Omit<WhatIfResultsProps, 'table'> {
  readonly job: WhatIfTableJob;
  readonly question: WhatIfQuestion;
  /**
   * True while the table is not being looked at. Only its rows and columns are computed, to reserve its space, and no
   * cases are run.
   */
  readonly isOutline?: boolean;
  /** True if the editable words of the question offer no other kind of question. */
  readonly hasOneQuestion?: boolean;
  /**
   * Renders extra controls below the table. Its argument is undefined until the table's rows are known, and null if
   * computing the table failed.
   */
  readonly children?: (table: WhatIfTable | null | undefined) => ReactNode;
  /** Renders a map of the regions above a table of failures, for a page that has no stage to show them. */
  readonly renderMap?: (table: WhatIfTable) => ReactNode;
  readonly onAsk: (question: WhatIfQuestion) => void;
}

const LoadedCases = ({
  children,
  hasOneQuestion = false,
  isOutline,
  job,
  onAsk,
  question: asked,
  renderMap,
  tables,
  ...props
}: WhatIfCasesProps & { readonly tables: Tables }) => {
  const { onReveal, protocol, revealed, scenario } = props;
  const hidesAnswers = revealed !== undefined;
  const own = findProtocolQuestion(tables, asked);
  const hasFailures = supportsFailureTable(protocol, scenario);
  const scope = hasFailures ? failureScopeOf(asked) : undefined;
  const isUnknown = asked.id !== undefined && !own && !scope;
  const question = isUnknown ? DEFAULT_WHAT_IF_QUESTION : asked;
  const { error, progress, restart, result, status } = usePersistentJob(job, {
    ...whatIfTableRequestOf(protocol, scenario, question, tables),
    ...(isOutline && { isOutline }),
  });
  const table = result ?? progress;
  const [latest, setLatest] = useState<WhatIfTable>();
  if (table !== undefined && table !== latest) setLatest(table);
  const role = table?.question.role ?? question.role ?? latest?.roles[0] ?? 'a server';
  const ask = (next: WhatIfQuestion): void => {
    onReveal(revealed && []);
    onAsk(next);
  };
  const invitation = props.onPlay ? 'Choose a case to play it.' : 'Choose a case to see why.';
  return (
    <div className={styles['cases']} aria-busy={status === 'running'}>
      {isUnknown && (
        <p role="alert">
          {protocol.title} has no question “{asked.id}”, so here is another.
        </p>
      )}
      <WhatIfQuestionLine
        {...{ hasFailures, hasOneQuestion, question, role, tables }}
        roles={latest?.roles ?? []}
        onAsk={ask}
      />
      {own && <p className={styles['scene']}>{own.scene}</p>}
      {error !== undefined && (
        <p role="alert">
          The cases could not be run. {error}{' '}
          <Button variant="link" onClick={restart}>
            Try again
          </Button>
        </p>
      )}
      {error === undefined && latest !== undefined && (
        <Stale when={table === undefined}>
          {isPlaced(latest.setup) && renderMap?.(latest)}
          <WhatIfResults
            key={JSON.stringify([hidesAnswers, latest.setup, latest.question])}
            {...props}
            table={latest}
          />
        </Stale>
      )}
      {latest?.rows.length !== 0 && (
        <>
          {!hidesAnswers &&
            table?.notes?.map((note) => (
              <p key={note} className={styles['hint']}>
                {note}
              </p>
            ))}
          <div className={styles['hint']}>
            <span data-spoken="on-change">
              {hidesAnswers ? 'Predict a case, then choose it.' : invitation}
            </span>{' '}
            {scope &&
              `${FAILURE_TABLE_DESCRIPTION} ${isPlaced(scenario) ? '' : NEEDS_REGIONS_NOTE} `}
            {!own && !scope && (
              <>
                Afterwards,{' '}
                <QuestionWordMenu
                  tip="Choose a retry or a later request"
                  groups={[
                    supportedFollowUpsOf(protocol).map((sequel) => [
                      WHAT_IF_FOLLOW_UPS[sequel],
                      { ...question, sequel },
                    ]),
                  ]}
                  onAsk={ask}
                >
                  {WHAT_IF_FOLLOW_UPS[question.sequel]}
                </QuestionWordMenu>
                .{' '}
              </>
            )}
            {hasManualTimeouts(protocol, scenario) && AUTOMATIC_TIMEOUTS_NOTE}
          </div>
          <Button
            className={styles['hide'] ?? ''}
            onClick={() => onReveal(hidesAnswers ? undefined : [])}
          >
            {hidesAnswers ? 'Show the answers' : 'Hide the answers'}
          </Button>
          <p className={styles['tried']}>
            {status === 'running'
              ? 'Running the cases…'
              : !isOutline && result && <span className="desk-only">{describeTrials(result)}</span>}
          </p>
        </>
      )}
      {children?.(error === undefined ? table : null)}
    </div>
  );
};

/** A question with editable words, and the table that answers it in a scenario's setup. */
export const WhatIfCases = (props: WhatIfCasesProps) => {
  const { children, protocol } = props;
  const { error, value: tables } = useAsync(
    useCallback(() => loadWhatIfTables(protocol), [protocol]),
  );
  if (tables) return <LoadedCases {...props} tables={tables} />;
  return (
    <>
      {error !== undefined && <p role="alert">The cases could not be loaded. Reload the page.</p>}
      {children?.(error === undefined ? undefined : null)}
    </>
  );
};
