/** A run of a table can carry the claim that it ends on. A checksum ties the claim to that very run. */

import { labelFreePlay, withoutFreePlayPrefix } from '../../scenario/free-play-label.ts';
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

/** Presents a case with a claim as an experiment, after the action at a time. Returns null once the user has changed the run. */
export const progressOfCase = (
  protocol: Protocol,
  scenario: Scenario,
  atMicros: Micros,
): ExperimentProgress | null => {
  const { checksum, claim: text } = scenario.freePlay ?? {};
  if (text === undefined) return null;
  const isLast = checksumOf(protocol, scenario, atMicros) === checksum;
  if (!isLast && checksumOf(protocol, scenario) !== checksum) return null;
  const title = withoutFreePlayPrefix(scenario.title ?? '');
  const experiment = { title, question: title, scene: '', setup: [] };
  return {
    experiment: isLast ? { ...experiment, answer: () => ({ kind: 'claim', text }) } : experiment,
    scene: null,
    turn: undefined,
  };
};
