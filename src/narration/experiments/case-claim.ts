/** A run of a table can carry the claim that it ends on. A checksum ties the claim to that very run. */

import { labelFreePlay } from '../../scenario/free-play-label.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { clientSettingsOf, parametersOf, rulesOf } from '../../sim/world/nodes.ts';
import type { ExperimentProgress } from './experiment.ts';

/** A link does not keep the order of keys. */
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

/** Labels a scenario as a case of a question, so that the ending after its last action is `claim`. */
export const endOnClaim = (
  protocol: Protocol,
  scenario: Scenario,
  labels: Readonly<Record<'question' | 'title' | 'claim', string>>,
): Scenario => ({
  ...scenario,
  ...labelFreePlay(scenario, { ...labels, checksum: checksumOf(protocol, scenario) }),
});

/** Presents a case as an experiment whose answer is its claim. Returns null unless its actions up to a time are exactly the case's. */
export const progressOfCase = (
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
