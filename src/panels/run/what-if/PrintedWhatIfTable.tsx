import { type ReactNode, useCallback, useState } from 'react';
import {
  DEFAULT_WHAT_IF_QUESTION,
  decodeQuestion,
  explainNoCases,
  failureScopeOf,
  findProtocolQuestion,
  initialWhatIfQuestion,
  linkToTrial,
  loadWhatIfTables,
  supportsFailureTable,
  whatIfQuestionOf,
  whatIfTableRequestOf,
} from '../../../narration/what-if.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { useSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { useAsync } from '../../common/use-async.ts';
import { usePersistentJob } from '../../common/use-job.ts';
import { createWhatIfTableJob } from './table-job.ts';
import cases from './WhatIfCases.module.css';
import { WhatIfGrid } from './WhatIfGrid.tsx';

interface PrintedWhatIfTableProps extends Pick<Run, 'protocol' | 'scenario'> {
  /**
   * Renders the table, possibly several times, by calling `tableWith` with the cells to reveal. By default the table is
   * rendered once, with all its answers.
   */
  readonly children?: (tableWith: (revealed?: readonly number[]) => ReactNode) => ReactNode;
}

/** A What if table for print. Each answer links to its run. */
export const PrintedWhatIfTable = ({ children, protocol, scenario }: PrintedWhatIfTableProps) => {
  const [job] = useState(createWhatIfTableJob);
  const loaded = useAsync(useCallback(() => loadWhatIfTables(protocol), [protocol]));
  const tables = loaded.value;
  const asked = useSession(({ whatIf }) => whatIf);
  const question =
    (asked === null ? null : decodeQuestion(asked)) ??
    whatIfQuestionOf(scenario) ??
    initialWhatIfQuestion(protocol);
  const isKnown =
    question.id === undefined ||
    (tables && findProtocolQuestion(tables, question)) ||
    (supportsFailureTable(protocol, scenario) && failureScopeOf(question));
  const { error = loaded.error, result: table } = usePersistentJob(
    job,
    tables &&
      whatIfTableRequestOf(
        protocol,
        scenario,
        isKnown ? question : DEFAULT_WHAT_IF_QUESTION,
        tables,
      ),
  );
  if (error !== undefined) return <ErrorMessage text={`The cases could not be run. ${error}`} />;
  if (table === undefined) return <p data-loading>Running the cases…</p>;
  const tableWith = (revealed?: readonly number[]) => (
    <div className={cases['cases']}>
      <p>{[table.title, table.scene].filter(Boolean).join(' ')}</p>
      {table.rows.length === 0 ? (
        <p>{explainNoCases(table)}</p>
      ) : (
        <WhatIfGrid
          {...{ protocol, table }}
          chosen={undefined}
          revealed={revealed}
          onReveal={() => {}}
          onChoose={({ trials }) => goTo(linkToTrial(protocol, table, trials[0]) ?? location.hash)}
        />
      )}
    </div>
  );
  return children ? children(tableWith) : tableWith();
};
