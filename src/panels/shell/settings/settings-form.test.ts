import { describe, expect, it } from 'vitest';
import { applySettingsToScenario } from '../../../narration/setup/rebase.ts';
import { chord } from '../../../protocols/chord/index.ts';
import { cops } from '../../../protocols/cops/index.ts';
import { raft } from '../../../protocols/raft/index.ts';
import { describedIn, runOf, scenarioOf } from '../../../protocols/testing/scenario-runs.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import {
  scenarioChangesOf,
  settingsFormOf,
  updateForm,
  validateSettings,
  validScenarioChangesOf,
  withClientCount,
} from './settings-form.ts';

const scenario: Scenario = {
  protocol: 'raft',
  seed: 42,
  nodes: 5,
  clients: [{}],
  script: [],
  untilMicros: 1_000_000,
  parameters: { heartbeatInterval: 40_000 },
  network: { loss: 0.1 },
};

const form = settingsFormOf(raft, scenario);

describe('the run settings', () => {
  it('show every parameter, the scenario’s own where it has one', () => {
    expect(Object.keys(form.parameters)).toEqual(raft.parameters.map(({ name }) => name));
    expect(form.parameters['heartbeatInterval']).toBe(40_000);
    expect(form.network).toEqual({
      latencyMicros: [8_000, 14_000],
      loss: 0.1,
      duplication: 0,
      reordering: 0,
    });
  });

  it('store only what differs from the defaults', () => {
    expect(scenarioChangesOf(raft, form)).toMatchObject({
      parameters: { heartbeatInterval: 40_000 },
      network: { loss: 0.1 },
    });
    const again = { ...form, network: { ...form.network, loss: 0 } };
    expect(scenarioChangesOf(raft, again).network).toEqual({});
  });

  it('put servers into regions of equal size, and leave the regions of a scenario as they are', () => {
    const { regions } = scenarioChangesOf(raft, { ...form, regions: 2, farMicros: 50_000 });
    expect(regions?.names).toEqual([
      { name: 'east', nodes: ['n1', 'n2', 'n3'] },
      { name: 'west', nodes: ['n4', 'n5'] },
    ]);
    expect(regions?.latencyMicros[0]).toEqual([
      [8_000, 14_000],
      [50_000, 55_000],
    ]);
    expect(scenarioChangesOf(raft, { ...form, regions: 'kept' }).regions).toBeUndefined();
  });

  it('change disks, processors and clients, and leave an unedited scenario unchanged', () => {
    const { clientSettings, ...changes } = scenarioChangesOf(raft, {
      ...form,
      diskMicros: [1_000, 9_000],
      clientSettings: { ...form.clientSettings, attempts: 2 },
    });
    expect(clientSettings).toEqual({ attempts: 2 });
    expect(applySettingsToScenario(scenario, changes).diskMicros).toEqual([1_000, 9_000]);
    expect(applySettingsToScenario(scenario, scenarioChangesOf(raft, form))).toEqual(scenario);
    const uneven: Scenario = {
      ...scenario,
      network: { spread: 'pareto' },
      clientSettings: { nextServer: 'random' },
    };
    expect(
      applySettingsToScenario(uneven, scenarioChangesOf(raft, settingsFormOf(raft, uneven))),
    ).toEqual(uneven);
  });

  it('apply one setting to all disks, and keep a scenario’s disks if they differ', () => {
    const failing = scenarioChangesOf(raft, {
      ...form,
      nodes: 2,
      disks: { queue: true, failure: 0.1 },
    });
    const each = { failure: 0.1, queue: true };
    const rebuilt = applySettingsToScenario(scenario, failing);
    expect(rebuilt.diskSettings).toEqual({ n1: each, n2: each });
    expect(settingsFormOf(raft, rebuilt).disks).toEqual(each);
    const uneven: Scenario = { ...scenario, diskSettings: { n2: { queue: true }, n5: each } };
    expect(settingsFormOf(raft, uneven).disks).toBe('kept');
    const fewer = scenarioChangesOf(raft, { ...settingsFormOf(raft, uneven), nodes: 3 });
    expect(applySettingsToScenario(uneven, fewer).diskSettings).toEqual({ n2: { queue: true } });
  });

  it('reject a reversed latency range and contradictory parameters', () => {
    expect(validateSettings(raft, form)).toBeNull();
    expect(
      validateSettings(raft, { ...form, network: { ...form.network, latencyMicros: [9, 3] } }),
    ).toContain('latency');
    expect(
      validateSettings(raft, {
        ...form,
        parameters: { ...form.parameters, electionTimeoutMinimum: 900_000 },
      }),
    ).not.toBeNull();
  });

  it('give added clients the last one’s workload, and remove clients from the end', () => {
    const workload = { everyMicros: [1, 2], keys: ['x'], operations: ['put'] } as const;
    expect(withClientCount([{}, { workload }], 3)).toEqual([{}, { workload }, { workload }]);
    expect(withClientCount([{ workload }, {}], 1)).toEqual([{ workload }]);
    expect(withClientCount([], 2)).toEqual([{}, {}]);
  });
});

it.each([
  { nodes: 6 },
  { nodes: 2 },
  { regions: 3 },
  { nodes: 6, parameters: { dataCentres: 5 } },
  { seed: 7 },
])('draws one region around each data centre after the change %j', (change) => {
  const playground = { ...scenarioOf(cops, 'playground'), untilMicros: 1_000 };
  const edited = updateForm(cops, settingsFormOf(cops, playground), change);
  const run = runOf(cops, applySettingsToScenario(playground, scenarioChangesOf(cops, edited)));
  for (let server = 1; server <= edited.nodes; server++) {
    const region = run.scenario.regions?.names.findIndex(({ nodes }) =>
      nodes.includes(`n${server}`),
    );
    expect(describedIn(run, `n${server}`).belief).toContain(`DC${Number(region) + 1}`);
  }
});

it('takes the number of servers from a list of identifiers, and checks them', () => {
  const form = settingsFormOf(chord, chord.scenarios[0].scenario);
  const typing = (identifiers: string) =>
    updateForm(chord, form, { parameters: { ...form.parameters, identifiers } });
  expect(typing('1, 8, 14').nodes).toBe(3);
  expect(validateSettings(chord, typing('1, 8, 14'))).toBeNull();
  expect(validateSettings(chord, typing('1 8 x'))).toContain('not all numbers');
});

it('reads its own regions back, and leaves them alone in another edit', () => {
  const [{ scenario: usual }] = raft.scenarios;
  const before = settingsFormOf(raft, usual);
  const edit = { regions: 2, farMicros: 70_000 };
  const form = settingsFormOf(raft, {
    ...usual,
    ...validScenarioChangesOf(raft, before, { ...before, ...edit }),
  });
  expect(form).toMatchObject(edit);
  expect(validScenarioChangesOf(raft, form, { ...form, seed: 1 })).not.toHaveProperty('regions');
});
