import { sum } from '../../sim/data/arithmetic.ts';
import { milliseconds } from '../../sim/data/time.ts';
import { type Intervention, interventionFacts } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Returns an intervention's complexity for a reader. */
const complexityOf = (intervention: Intervention): number => {
  const { weight } = interventionFacts[intervention.kind];
  switch (intervention.kind) {
    case 'partition':
      return weight + intervention.groups.flat().length;
    case 'delay':
      return weight + roughness(intervention.byMicros);
    case 'setLink':
      return weight + 3 * Object.keys(intervention.betweenServers ?? intervention.settings).length;
    case 'operation': {
      const { client, operation } = intervention;
      const isPlain = operation.kind === 'put' || operation.kind === 'get';
      const value = 'value' in operation ? operation.value : '';
      const wordiness = /^\d$/.test(value) ? Number(value) : 9 + value.length;
      return weight + (isPlain ? 1 : 2) + (client === 'c1' ? 0 : 1) + wordiness;
    }
    default:
      return weight;
  }
};

/** Rates how far a time is from a round number: 0 for multiples of 10 ms. */
const roughness = (micros: number): number => {
  if (micros % milliseconds(10) === 0) return 0;
  if (micros % milliseconds(5) === 0) return 1;
  return micros % milliseconds(1) === 0 ? 2 : 4;
};

/** Returns the weighted count of a scenario's settings. */
const settingsOf = ({ network, diskMicros, clientSettings, disks, parameters }: Scenario): number =>
  4 * Object.keys(parameters ?? {}).length +
  4 * (Object.keys(network ?? {}).length + Object.keys(clientSettings ?? {}).length) +
  4 * (diskMicros === undefined ? 0 : 1) +
  4 * Object.keys(disks ?? {}).length;

/** One server costs as much as this many interventions. */
const INTERVENTIONS_A_SERVER = 2;

/**
 * Ranks how hard a scenario is to read: interventions and servers first, then clients, settings,
 * uneven times, duration and seed.
 */
export const costOf = (scenario: Scenario): readonly number[] => {
  const { script, nodes, clients, untilMicros, seed } = scenario;
  return [
    script.length + INTERVENTIONS_A_SERVER * nodes,
    clients.length,
    settingsOf(scenario) + sum(script.map(({ intervention }) => complexityOf(intervention))),
    sum(script.map(({ atMicros }) => roughness(atMicros))),
    untilMicros,
    seed,
  ];
};

/** Whether one cost is lexicographically less than another. */
export const isCheaper = (one: readonly number[], other: readonly number[]): boolean => {
  const place = one.findIndex((each, index) => each !== other[index]);
  return place >= 0 && (one[place] ?? 0) < (other[place] ?? 0);
};
