/** Builds the What if table that shows how a store with regions copes with each failure. */

import { formatAlternatives } from '../../kit/presentation/words.ts';
import { systemNotesOf } from '../../scenario/real-system-notes.ts';
import { findSystem } from '../../scenario/real-systems.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { regionNameOf } from '../../sim/scenario/regions.ts';
import { clientIds } from '../../sim/world/nodes.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { summariseFailureCell } from '../failures/cell-words.ts';
import {
  type ClientAnomaly,
  type FailureScope,
  type FailureTableRow,
  listFailureCases,
  type RegionOrServerFailure,
  type WitnessRun,
} from '../failures/failure.ts';
import { runFailureTrials } from '../failures/test-failure.ts';
import { prepareFailureTrials } from '../failures/trial-setup.ts';
import { type ResultStyle, resultStyleOfKind } from '../model/report.ts';
import { allowedViolationsIn } from '../outcomes/allowed.ts';
import { explainThreeRegionAdjustment } from '../setup/three-regions.ts';
import { exampleTrialOfFailure } from './failure-trial.ts';
import { FAILURE_TABLE_DESCRIPTION, formatWhatIfQuestion } from './question.ts';
import {
  formatResultSummary,
  type TrialsWithSameResult,
  type WhatIfTable,
  type WhatIfTableRequest,
} from './table.ts';

/**
 * A row that stands for one or more failures with the same results. Once the row has been run, each client has a result
 * and perhaps a caveat.
 */
interface FoldedRow {
  readonly names: readonly string[];
  readonly kind: RegionOrServerFailure['kind'] | 'either';
  readonly results: readonly (readonly TrialsWithSameResult[])[];
  readonly runCount: number;
}

const KINDS = {
  none: '',
  destroyed: 'destroyed',
  'cut-off': 'cut off',
  either: 'destroyed or cut off',
} as const;

/**
 * Returns the style of a harm, such as a lost write. It is judged in the run that the cell opens, so that the two
 * agree.
 */
const resultStyleOfHarm = (
  protocol: Protocol,
  kind: ClientAnomaly,
  { scenario, untilMicros }: WitnessRun,
): ResultStyle => {
  const run = Run.start(protocol, scenario);
  run.advanceTo(untilMicros);
  return resultStyleOfKind(kind, allowedViolationsIn(run));
};

const resultsOf = (
  protocol: Protocol,
  row: FailureTableRow,
  healthy: FailureTableRow,
): FoldedRow['results'] =>
  row.cells.map((cell, index) => {
    const { witness, ...summary } = summariseFailureCell(
      row.failure,
      cell,
      healthy.cells[index] ?? cell,
    );
    const reason = cell.harms.length === 0 ? cell.service.reason : '';
    const claim = `${witness.claim} ${reason}`.trimEnd();
    const service = summary.tone === 'good' ? 'done' : 'blocked';
    const [worst] = cell.harms;
    const result: TrialsWithSameResult = {
      ...summary,
      resultStyle: worst && resultStyleOfHarm(protocol, worst.kind, witness),
      outcome: cell.harms.length > 0 ? 'damage' : service,
      trials: [exampleTrialOfFailure(protocol, row.failure, { ...witness, claim })],
    };
    if (cell.caveat?.kind !== 'lost') return [result];
    const trial = exampleTrialOfFailure(protocol, row.failure, cell.caveat.witness);
    return [
      result,
      {
        label: cell.caveat.label,
        detail: cell.caveat.detail,
        tone: 'caution',
        outcome: 'damage',
        trials: [trial],
      },
    ];
  });

/**
 * Merges each row into the first earlier row that has the same results and passes `mayJoin`. Earlier rows keep their
 * positions.
 */
const fold = (
  rows: readonly FoldedRow[],
  mayJoin: (one: FoldedRow, other: FoldedRow) => boolean,
): readonly FoldedRow[] => {
  const wordsOf = ({ results }: FoldedRow): string =>
    results.map((cell) => cell.map(formatResultSummary)).join('\n');
  const folded: FoldedRow[] = [];
  for (const row of rows) {
    const earlier = folded.find((each) => mayJoin(each, row) && wordsOf(each) === wordsOf(row));
    if (earlier === undefined || row.results.length === 0) folded.push(row);
    else
      folded[folded.indexOf(earlier)] = {
        names: [...new Set([...earlier.names, ...row.names])],
        kind: earlier.kind === row.kind ? row.kind : 'either',
        runCount: earlier.runCount + row.runCount,
        results: earlier.results.map((cell, column) =>
          cell.map(
            (result, index): TrialsWithSameResult => ({
              ...result,
              trials: [...result.trials, ...(row.results[column]?.[index]?.trials ?? [])],
            }),
          ),
        ),
      };
  }
  return folded;
};

/**
 * Merges rows with the same results: first the two failures of one region or server, and then the failures of the same
 * kind in different ones.
 */
const foldRows = (rows: readonly FoldedRow[]): readonly FoldedRow[] =>
  fold(
    fold(rows, (one, other) => one.names[0] === other.names[0]),
    (one, other) => one.kind === other.kind,
  );

/**
 * Runs every failure of a store with regions, and calls `report` with the partial table before each row.
 * @throws ScenarioError if the setup cannot run
 */
export const fillFailureTable = async (
  protocol: Protocol,
  request: WhatIfTableRequest,
  scope: FailureScope,
  report: (table: WhatIfTable) => void,
): Promise<WhatIfTable> => {
  const { isOutline, question, setup } = request;
  const listed = listFailureCases(setup, scope);
  // Put the failures of one region or server next to each other, so that merging them does not move a cell that a
  // shared link has revealed by index.
  const failures = [...new Set(listed.map(({ name }) => name))].flatMap((name) =>
    listed.filter((each) => each.name === name),
  );
  const columns = clientIds(setup).map((id) => ({
    label: `${id} in ${regionNameOf(setup.regions, id)}`,
    group: '',
  }));
  const rows: FoldedRow[] = failures.map(({ kind, name }) => ({
    names: [name || 'No failure'],
    kind,
    results: [],
    runCount: 0,
  }));
  const system = findSystem(protocol.id, setup.freePlay?.system);
  const notes = [
    explainThreeRegionAdjustment(protocol, setup),
    system && systemNotesOf(system).inFailures,
  ].flatMap((note) => note || []);
  const snapshot = (): WhatIfTable => ({
    ...request,
    title: formatWhatIfQuestion(question),
    scene: FAILURE_TABLE_DESCRIPTION,
    notes,
    roles: [],
    columns,
    rows: foldRows(rows).map(({ kind, names, results, runCount }) => {
      const label = `${formatAlternatives(names)} ${KINDS[kind]}`.trimEnd();
      const cells = columns.map((column, index) => ({
        name: `${label}, ${column.label}`,
        span: 1,
        reaches: [],
        reason: null,
        // All of a row's cells come from the same runs, so count them only in the first.
        runCount: index === 0 ? runCount : 0,
        results: results[index] ?? [],
      }));
      return { label, detail: KINDS[kind], cells };
    }),
  });
  if (isOutline) return snapshot();
  report(snapshot());
  const trialSetup = prepareFailureTrials(protocol, (await loadNarrator(protocol)).phases, setup);
  let healthy: FailureTableRow | undefined;
  for (const [index, failure] of failures.entries()) {
    if (index > 0) report(snapshot());
    const row = runFailureTrials(trialSetup, failure);
    healthy ??= row;
    const { kind, name } = failure;
    const results = resultsOf(protocol, row, healthy);
    rows[index] = { names: [name || 'No failure'], kind, results, runCount: row.runCount };
  }
  return snapshot();
};
