/**
 * Lets a run from a What if table carry the table's sentence about it (its `claim`), to show as its last caption. A
 * checksum ensures that the sentence is shown only for that exact run.
 */

import { labelFreePlay } from '../../scenario/free-play-label.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { clientSettingsOf, parametersOf, rulesOf } from '../../sim/world/nodes.ts';
import type { ExperimentProgress } from './experiment.ts';

/** A JSON replacer that sorts an object's keys, because a shared link does not preserve their order. */
const sortKeys = (_: string, value: unknown): unknown =>
  value instanceof Object && !Array.isArray(value)
    ? Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1))
    : value;

const checksumOf = (protocol: Protocol, scenario: Scenario, untilMicros = Infinity): string => {
  const { changes, clients, costs, diskMicros, diskSettings, disks, network } = scenario;
  const inputs = [
    [protocol.revision, scenario.nodes, scenario.seed, scenario.regions, scenario.jitterMicros],
    [parametersOf, rulesOf, clientSettingsOf].map((read) => read(protocol, scenario)),
    [changes, costs, diskMicros, diskSettings, disks, network].map((each) => each ?? {}),
    clients.filter(({ byHand }) => !byHand),
    scenario.script.filter(({ atMicros }) => atMicros <= untilMicros),
  ];
  return hashOf(JSON.stringify(inputs, sortKeys));
};

/** Labels a scenario as a case of a table's question, so that the last caption after its last action is `claim`. */
export const labelScenarioAsWhatIfCase = (
  protocol: Protocol,
  scenario: Scenario,
  labels: Readonly<Record<'question' | 'title' | 'claim', string>>,
): Scenario => ({
  ...scenario,
  ...labelFreePlay(scenario, { ...labels, checksum: checksumOf(protocol, scenario) }),
});

/**
 * Presents a table's case as an experiment whose answer is the case's claim. Returns null unless the scenario's
 * settings, and its actions up to `atMicros`, are exactly those of the case.
 */
export const experimentProgressOfWhatIfCase = (
  protocol: Protocol,
  scenario: Scenario,
  atMicros: Micros,
): ExperimentProgress | null => {
  const { checksum, claim: text } = scenario.freePlay ?? {};
  if (text === undefined || checksumOf(protocol, scenario, atMicros) !== checksum) return null;
  const { title = text } = scenario;
  const answer = () => ({ kind: 'claim', text });
  const experiment = { title, question: title, scene: '', setup: [], answer };
  return { experiment, scene: null, turn: undefined, isCase: true };
};
