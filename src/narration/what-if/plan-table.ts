import { freePlayOf } from '../../protocols/free-play.ts';
import { sameData } from '../../scenario/schema/same-data.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type {
  PaperCaseReason,
  TableCase,
  TableLevel,
  TablePlot,
  TableQuestion,
  Tables,
  Theory,
} from '../../sim/protocol/tables.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { checkScenario } from '../../sim/world/check-scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { findSetupProblem } from '../setup/setup.ts';
import { applyAxisLevel, axisLevelsOf, mergeAxisLevels } from './axes.ts';
import { type FaultFreeBaseline, runFaultFreeBaseline } from './baseline.ts';
import { type FaultPlan, MAX_SERVERS_FOR_ALL_CASES, planWhatIfRows } from './cases.ts';
import type { CaseRunPlan, NetworkAdversary, WhatIfCaseSetup } from './plots/attempt.ts';
import { planWritesOnBothSides } from './plots/both-sides.ts';
import { planRequestAfterCrashes } from './plots/crashes.ts';
import { planFaultRuns } from './plots/fault.ts';
import { planByzantineRuns } from './plots/liars.ts';
import { planSimultaneousRequests } from './plots/simultaneous.ts';
import { planStaleReads } from './plots/stale-read.ts';
import { assumesSynchrony } from './plots/timing.ts';
import {
  findProtocolQuestion,
  findRoleByName,
  formatProtocolQuestion,
  formatWhatIfQuestion,
  loadWhatIfTables,
  whatIfRequestsOf,
} from './question.ts';
import {
  MESSAGE_REACH_COLUMNS,
  SEEDS_PER_CASE,
  type WhatIfCell,
  type WhatIfTable,
  type WhatIfTableRequest,
} from './table.ts';

/** A cell of a What if table before its runs have been simulated. */
export interface PlannedWhatIfCell extends Omit<WhatIfCell, 'results' | 'runCount'> {
  readonly scenario: Scenario;
  readonly attempts: readonly CaseRunPlan[];
  /** True if the runs are a search for one bad result, such as a stale read, so that only the worst result is shown. */
  readonly isSearch?: boolean;
}

type Layout = Pick<WhatIfTable<PlannedWhatIfCell>, 'columns' | 'rows'>;

/**
 * Whether the protocol's theories (its predictions of the results) apply to a setup. It must be that of free play,
 * apart from its size, its seed and the parameters that the theories cover.
 */
const isCovered = (protocol: Protocol, setup: Scenario, { covers = [] }: Tables): boolean => {
  const assumptionsOf = (scenario: Scenario): unknown => [
    Object.entries(parametersOf(protocol, scenario)).filter(([name]) => !covers.includes(name)),
    scenario.rulesOff ?? [],
    scenario.script,
    (
      [
        'network',
        'regions',
        'disks',
        'diskMicros',
        'diskSettings',
        'costs',
        'jitterMicros',
      ] as const
    ).map((name) => scenario[name] ?? {}),
  ];
  return sameData(assumptionsOf(setup), assumptionsOf(freePlayOf(protocol).scenario));
};

const reasonFor = (
  theory: Theory | undefined,
  setup: WhatIfCaseSetup,
  plan?: Pick<FaultPlan, 'phase' | 'reached' | 'receivers'>,
): PaperCaseReason | null => {
  const { count = 0, heals = false, protocol, scenario, writes } = setup;
  const facts: TableCase = {
    count,
    heals,
    servers: scenario.nodes,
    parameters: parametersOf(protocol, scenario),
    rulesOff: scenario.rulesOff ?? [],
    write: writes?.[0].kind ?? null,
    phase: plan?.phase ?? '',
    receivers: plan?.receivers.length ?? 0,
    reached: (plan?.reached ?? plan?.receivers)?.length ?? 0,
  };
  const reason = theory?.(facts) ?? null;
  return reason?.must && assumesSynchrony(protocol, scenario)
    ? { ...reason, assumesTiming: true }
    : reason;
};

const runBaselines = (
  { protocol, request, scenario }: WhatIfCaseSetup,
  count: number,
): readonly FaultFreeBaseline[] =>
  Array.from({ length: scenario.nodes > MAX_SERVERS_FOR_ALL_CASES ? 1 : count }, (_, index) =>
    runFaultFreeBaseline(protocol, { ...scenario, seed: (scenario.seed + index) >>> 0 }, request),
  ).filter(({ roles }) => roles.size > 1);

const withLevel = (base: WhatIfCaseSetup, level: TableLevel): WhatIfCaseSetup => ({
  ...base,
  ...level,
  scenario: applyAxisLevel(base.protocol, base.scenario, level),
});

const canRun = ({ protocol, scenario }: WhatIfCaseSetup): boolean =>
  findSetupProblem(protocol, scenario) === null;

const headColumns = (labels: readonly string[], group = ''): Layout['columns'] =>
  labels.map((label) => ({ label, group }));

const nameCell = (row: string, heading: string | undefined, column: string): string =>
  [row, heading ? `${heading}: ${column}` : column].filter(Boolean).join(', ');

/**
 * Lays out the table for a fault, with a row for each phase, and a column for each set of servers that the last
 * messages reach.
 */
const layOutReaches = (
  base: WhatIfCaseSetup,
  baselines: readonly FaultFreeBaseline[],
  { fault, role, sequel }: WhatIfTableRequest['question'],
  {
    heading = 'Its last messages were received by',
    theory,
  }: Pick<TableQuestion, 'heading' | 'theory'>,
): Layout => {
  const rows = planWhatIfRows(baselines, role, fault);
  const reaches = rows[0]?.cells.flatMap((cell) => cell.reaches) ?? [];
  const phaseRows = rows.map(({ cells, label }) => ({
    label,
    cells: cells.map(({ plans, reaches }) => ({
      reaches,
      span: reaches.length,
      scenario: base.scenario,
      name:
        cells.length === 1
          ? label
          : `${label}, reaching ${MESSAGE_REACH_COLUMNS[reaches.at(-1) ?? 'all']}`,
      reason: reasonFor(theory, base, plans[0]),
      attempts: planFaultRuns({ ...base, fault, sequel, isRace: false, hasReaches: true }, plans),
    })),
  }));
  const columns = headColumns(
    reaches.map((id) => MESSAGE_REACH_COLUMNS[id]),
    heading,
  );
  if (fault !== 'rival' || rows.length === 0) return { columns, rows: phaseRows };
  const cell = {
    reaches,
    span: reaches.length,
    scenario: base.scenario,
    name: 'At the same time',
    reason: reasonFor(theory, base, { phase: 'simultaneous', reached: [], receivers: [] }),
    attempts: planSimultaneousRequests(base, baselines, sequel),
  };
  // The new row comes last, because shared links identify the revealed cells by index.
  return { columns, rows: [...phaseRows, { label: cell.name, cells: [cell] }] };
};

/**
 * Lays out the table for a fault whose columns are settings, with a row for each phase that all columns have. A pause
 * loses none of the server's last messages, and any other fault loses them all.
 */
const layOutPhases = (
  base: WhatIfCaseSetup,
  { columns, heading, theory }: TableQuestion,
  { fault, race }: Extract<TablePlot, { kind: 'fault' }>,
): Layout => {
  const request = race ? { label: '', kind: race } : base.request;
  const planned = axisLevelsOf(columns, base.scenario).map((level) => {
    const setup = withLevel({ ...base, request }, level);
    return { level, setup, rows: planWhatIfRows(runBaselines(setup, 1), null, fault) };
  });
  const rows = (planned[0]?.rows ?? []).map(({ key, label }) => ({
    label,
    cells: planned.flatMap(({ level, rows, setup }) => {
      const plans = rows
        .find((each) => each.key === key)
        ?.cells.at(fault === 'pause' ? -1 : 0)?.plans;
      if (plans === undefined) return [];
      return {
        reaches: [],
        span: 1,
        name: nameCell(label, heading, level.label),
        scenario: setup.scenario,
        reason: reasonFor(theory, setup, plans[0]),
        attempts: planFaultRuns(
          { ...setup, fault, sequel: 'nothing', isRace: race !== undefined, hasReaches: false },
          plans,
        ),
      };
    }),
  }));
  return {
    columns: headColumns(
      planned.map(({ level }) => level.label),
      heading,
    ),
    rows: rows.filter(({ cells }) => cells.length === planned.length),
  };
};

type SettingsPlot = Exclude<TablePlot, { kind: 'fault' }>;

const planPlot = (
  setup: WhatIfCaseSetup,
  plot: SettingsPlot,
  replicas: readonly NodeId[],
): readonly CaseRunPlan[] => {
  switch (plot.kind) {
    case 'stale-read':
      return planStaleReads(setup, replicas, plot.isOwnWrite === true);
    case 'crashes':
      return planRequestAfterCrashes(setup);
    case 'both-sides':
      return planWritesOnBothSides(setup, plot.reads === true);
    case 'liars':
      return planByzantineRuns(setup, plot);
  }
};

/** Lays out a table whose rows and columns are both settings, leaving out those that cannot run. */
const layOutSettings = (
  base: WhatIfCaseSetup,
  question: TableQuestion,
  plot: SettingsPlot,
): Layout => {
  const { heading, theory } = question;
  const setupAt = (...levels: readonly TableLevel[]): WhatIfCaseSetup =>
    withLevel(base, mergeAxisLevels(levels));
  const allRows = axisLevelsOf(question.rows, base.scenario);
  const columns = axisLevelsOf(question.columns, base.scenario).filter((column) =>
    allRows.some((row) => canRun(setupAt(row, column))),
  );
  const rows = allRows.filter((row) => columns.every((column) => canRun(setupAt(row, column))));
  const corner = setupAt(...rows.slice(0, 1), ...columns.slice(0, 1));
  checkScenario(base.protocol, corner.scenario);
  const replicas =
    plot.kind === 'stale-read'
      ? [
          ...runFaultFreeBaseline(base.protocol, corner.scenario, base.request).roles.values(),
        ].flat()
      : [];
  return {
    columns: headColumns(
      columns.map(({ label }) => label),
      heading,
    ),
    rows: rows.map((row) => ({
      label: row.label,
      cells: columns.map((column) => ({
        reaches: [],
        span: 1,
        name: nameCell(row.label, heading, column.label),
        scenario: setupAt(row, column).scenario,
        reason: reasonFor(theory, setupAt(row, column)),
        attempts: planPlot(setupAt(row, column), plot, replicas),
        isSearch: plot.kind === 'stale-read' || plot.kind === 'liars',
      })),
    })),
  };
};

const layOutOwn = (base: WhatIfCaseSetup, question: TableQuestion, seedCount: number): Layout => {
  const { columns, plot } = question;
  if (plot.kind !== 'fault') return layOutSettings(base, question, plot);
  if (columns !== undefined) return layOutPhases(base, question, plot);
  const general = { fault: plot.fault, role: null, sequel: 'nothing' } as const;
  return layOutReaches(base, runBaselines(base, seedCount), general, question);
};

/**
 * Lists a question's cases, with the runs to try for each. If no server in this setup has the question's role, the
 * table is about the server that acts first.
 * @throws ScenarioError if the setup cannot run
 */
export const planWhatIfTable = async (
  protocol: Protocol,
  input: WhatIfTableRequest,
  seedCount = SEEDS_PER_CASE,
  adversary?: NetworkAdversary,
): Promise<WhatIfTable<PlannedWhatIfCell>> => {
  const [{ phases }, tables] = await Promise.all([
    loadNarrator(protocol),
    loadWhatIfTables(protocol),
  ]);
  const { request } = whatIfRequestsOf(protocol);
  const empty = {
    ...input,
    title: formatWhatIfQuestion(input.question),
    scene: null,
    roles: [],
    columns: [],
    rows: [],
  };
  if (request === undefined) return empty;
  const base = {
    adversary,
    phases,
    protocol,
    request,
    scenario: input.setup,
    collisionNote: tables.collisionNote,
  };
  const hasTheory = !isChanged(input.setup) && isCovered(protocol, input.setup, tables);
  const own = findProtocolQuestion(tables, input.question);
  if (own !== undefined) {
    const layout = layOutOwn(base, hasTheory ? own : { ...own, theory: undefined }, seedCount);
    return { ...empty, ...layout, title: formatProtocolQuestion(own), scene: own.scene };
  }
  const baselines = runBaselines(base, seedCount);
  const roles = [...(baselines[0]?.roles.keys() ?? [])];
  const role = findRoleByName(roles, input.question.role ?? '') ?? roles[0];
  if (role === undefined) return empty;
  const { fault, sequel } = input.question;
  const question = { role, fault, sequel };
  const theory =
    hasTheory && role === roles[0] && sequel === 'nothing' ? tables.theories?.[fault] : undefined;
  return {
    ...empty,
    ...layOutReaches(base, baselines, question, { theory }),
    question,
    roles,
    title: formatWhatIfQuestion(question),
  };
};
