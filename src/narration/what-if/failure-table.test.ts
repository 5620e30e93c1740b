import { describe, expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { resolveLink } from '../../scenario/links/resolve-link.ts';
import { seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { WorldRegion } from '../../sim/scenario/world-regions.ts';
import { headlineOf } from '../endings/headline.ts';
import { requestResultsOf } from '../endings/result-history.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { judgeRequestResult } from '../model/result.ts';
import { narratedOutcomesOf } from '../outcomes/run-outcomes.ts';
import { scenarioForRegionPlacement } from '../setup/place-scenario.ts';
import { PRESET_PLACEMENTS, spreadNodesOverRegions } from '../setup/placement.ts';
import { currentCaptionStop } from '../stops/current-stop.ts';
import { listRunStops } from '../stops/stops.ts';
import { advanceToEnding } from './baseline.ts';
import { fillWhatIfTable } from './fill-table.ts';
import { linkToTrial } from './link.ts';
import {
  DEFAULT_WHAT_IF_QUESTION,
  loadWhatIfTables,
  regionOrServerFailureQuestion,
} from './question.ts';
import { type WhatIfTable, whatIfCellsOf, whatIfTableRequestOf } from './table.ts';

const THREE: readonly WorldRegion[] = ['virginia', 'dublin', 'california'];

const fill = async (
  id: string,
  regions: readonly WorldRegion[],
  parameters = {},
  scope: 'region' | 'server' = 'region',
) => {
  const protocol = await loadProtocol(id);
  if (!protocol) throw new Error(`There is no protocol ${id}.`);
  const { scenario } = freePlayOf(protocol);
  const servers = Object.fromEntries(regions.map((region, index) => [`n${index + 1}`, region]));
  const setup = scenarioForRegionPlacement(
    protocol,
    { ...scenario, parameters: { ...scenario.parameters, ...parameters } },
    { ...servers, c1: 'virginia', c2: 'dublin' },
    'virginia',
  );
  const request = whatIfTableRequestOf(protocol, setup, regionOrServerFailureQuestion(scope));
  const reports: WhatIfTable[] = [];
  const table = await fillWhatIfTable(protocol, request, (each) => reports.push(each));
  return { protocol, reports, request, table };
};

const playToEnding = (protocol: Protocol, scenario: Scenario): Run => {
  const run = Run.start(protocol, scenario);
  run.advanceTo(scenario.script.at(-1)?.atMicros ?? 0);
  advanceToEnding(run);
  return run;
};

const ANOMALIES: Readonly<Record<string, readonly string[]>> = {
  'Saved write lost': ['lost', 'will-be-lost'],
  'Saved write discarded': ['discarded'],
  'Stale read': ['stale'],
};

describe('the table of failures', () => {
  it.each([
    ['raft', ['virginia', 'virginia', 'dublin'], {}],
    ['primary-backup', THREE, { acknowledge: 'none' }],
    ['multi-master', ['virginia', 'dublin'], {}],
  ] as const)(
    'ends each run of %s on its cell’s claim',
    async (id, regions, parameters) => {
      const { protocol, request, table } = await fill(id, regions, parameters);
      const { phases } = await loadNarrator(protocol);
      for (const { cells } of table.rows)
        for (const [column, { name, results }] of cells.entries()) {
          const [result] = results;
          if (!result) throw new Error(`${name} is empty.`);
          const [trial] = result.trials;
          const link = await resolveLink(
            decodeLink(linkToTrial(protocol, table, trial) ?? ''),
            loadProtocol,
          );
          if (link.kind !== 'scenario') throw new Error(`The link of ${name} does not open.`);
          const run = playToEnding(protocol, link.scenario);
          const ending = currentCaptionStop(run);
          expect(ending && headlineOf(ending), name).toContain(trial.text);
          expect(
            narratedOutcomesOf(run)
              .map(({ text }) => text)
              .join(),
            name,
          ).not.toMatch(/links? (.* )?cut\b/i);
          expect(whatIfTableRequestOf(protocol, run.scenario, table.question), name).toEqual(
            request,
          );
          // The claim must be true at the moment at which it is shown.
          const own = [...requestResultsOf(run, phases).values()].flatMap(({ fate }) =>
            fate.request.client === `c${column + 1}` ? fate.result : [],
          );
          const anomalies =
            ANOMALIES[result.detail.includes('can be stale') ? 'Stale read' : result.label];
          if (anomalies)
            expect(
              own.some((each) => anomalies.includes(judgeRequestResult(each).anomaly ?? '')),
              name,
            ).toBe(true);
          else
            expect(
              own.slice(-1).map(({ reply }) => reply === 'ok'),
              name,
            ).toEqual([!/^No (service|reads)/.test(result.label)]);
        }
    },
    60_000,
  );

  it('says that Raft assumes surviving disks, and forgets the claim of a run that the user has changed', async () => {
    const { protocol, table } = await fill('raft', ['virginia', 'virginia', 'dublin']);
    const row = table.rows.find(({ label }) => label === 'Virginia destroyed');
    const { scenario, text } = row?.cells[0]?.results[0]?.trials[0] ?? {};
    if (!scenario) throw new Error('Virginia is never destroyed.');
    expect(text).toMatch(/lost.*assumes surviving disks/);
    const captions = listRunStops(playToEnding(protocol, scenario)).map(headlineOf);
    expect(captions.filter((each) => each.includes('Virginia is destroyed'))).toHaveLength(1);
    const spared = {
      ...scenario,
      script: scenario.script.filter((each) => each.intervention.kind !== 'cut'),
    };
    const run = playToEnding(protocol, spared);
    run.advanceTo(run.nowMicros + seconds(1));
    expect(listRunStops(run).map(headlineOf).join()).not.toContain(text);
  });

  it('puts an outage before a stale read', async () => {
    const { table } = await fill('primary-backup', THREE, {
      acknowledge: 'one',
      failover: 'manual',
      backupReads: true,
    });
    const row = table.rows.find(({ label }) => label === 'Virginia destroyed');
    expect(row.cells[1].results[0]).toMatchObject({
      label: 'No writes',
      detail: expect.stringContaining('can be stale'),
      outcome: 'damage',
    });
  });

  it('fills row by row, and folds equal rows', async () => {
    const { reports, table } = await fill(
      'abd',
      ['virginia', 'virginia', 'california', 'california', 'tokyo'],
      {},
      'server',
    );
    const filled = reports.map(
      ({ rows }) => rows.filter(({ cells }) => cells[0]?.results[0]).length,
    );
    expect(filled.slice(0, 3)).toEqual([0, 1, 2]);
    expect(reports[0]?.rows).toHaveLength(11);
    expect(table.rows.map(({ label }) => label)).toContain('n2, n3, n4 or n5 destroyed or cut off');
  });
});

it('scales the waits and slow links of the other tables with a placement', async () => {
  const protocol = await loadProtocol('dynamo');
  if (!protocol) throw new Error('There is no Dynamo.');
  const { scenario } = freePlayOf(protocol);
  const question = { ...DEFAULT_WHAT_IF_QUESTION, id: 'stale-read' };
  const tables = await loadWhatIfTables(protocol);
  const labelsIn = async (setup: Scenario) =>
    whatIfCellsOf(
      await fillWhatIfTable(protocol, whatIfTableRequestOf(protocol, setup, question, tables)),
    ).map(({ results }) => results[0]?.label);
  const world = PRESET_PLACEMENTS.at(-1);
  const placed = scenarioForRegionPlacement(
    protocol,
    scenario,
    world ? spreadNodesOverRegions(protocol, world, scenario) : {},
  );
  expect(await labelsIn(placed)).toEqual(await labelsIn(scenario));
});
