import { useCallback, useState } from 'react';
import {
  DEFAULT_QUESTION,
  decodeQuestion,
  explainNoCases,
  failureScopeOf,
  findQuestion,
  linkToTrial,
  loadTables,
  offersFailures,
  openingQuestion,
  questionOf,
  tableRequestOf,
} from '../../../narration/what-if.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { useSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { useAsync } from '../../common/use-async.ts';
import { useKeptJob } from '../../common/use-job.ts';
import cases from '../../run/what-if/Cases.module.css';
import { Grid } from '../../run/what-if/Grid.tsx';
import { createTableJob } from '../../run/what-if/table-job.ts';
import { Problem } from '../course/Frame.tsx';

/** A What if table with all its answers, each of which links to its run. */
export const CasesStill = ({ protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>) => {
  const [job] = useState(createTableJob);
  const loaded = useAsync(useCallback(() => loadTables(protocol), [protocol]));
  const tables = loaded.value;
  const asked = useSession(({ whatIf }) => whatIf);
  const question =
    (asked === null ? null : decodeQuestion(asked)) ??
    questionOf(scenario) ??
    openingQuestion(protocol);
  const isKnown =
    question.id === undefined ||
    (tables && findQuestion(tables, question)) ||
    (offersFailures(protocol, scenario) && failureScopeOf(question));
  const { error = loaded.error, result: table } = useKeptJob(
    job,
    tables && tableRequestOf(protocol, scenario, isKnown ? question : DEFAULT_QUESTION, tables),
  );
  if (error !== undefined) return <Problem text={`The cases could not be run. ${error}`} />;
  if (table === undefined) return <p data-loading>Running the cases…</p>;
  return (
    <div className={cases['cases']}>
      <p>{[table.title, table.scene].filter(Boolean).join(' ')}</p>
      {table.rows.length === 0 ? (
        <p>{explainNoCases(table)}</p>
      ) : (
        <Grid
          {...{ protocol, table }}
          chosen={undefined}
          revealed={undefined}
          onReveal={() => {}}
          onChoose={({ trials }) => goTo(linkToTrial(protocol, table, trials[0]) ?? location.hash)}
        />
      )}
    </div>
  );
};
