import { findSystem, type RealSystem } from '../scenario/real-systems.ts';
import { explainIdleParameter, explainLostQuorum } from '../scenario/setup-warnings.ts';
import {
  findSystemSetting,
  listSystemWords,
  refuseSystemWord,
  resolveSystemSetting,
} from '../scenario/system-words.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import type { ParameterValue } from '../sim/protocol/protocol-setup.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';
import { StorySyntaxError } from '../story/tokens.ts';
import { UsageError } from './command.ts';
import { parseSetting } from './option-values.ts';

const readParameters = (
  protocol: Protocol,
  scenario: Scenario,
  texts: readonly string[],
): Record<string, ParameterValue> => {
  const words = listSystemWords(protocol);
  const settings = texts.map((text) => {
    const ofSystem = findSystemSetting(words, text);
    if (ofSystem)
      return { name: ofSystem.word.parameter.name, value: ofSystem.literal ?? text, ofSystem };
    const own = parseSetting(text);
    if (protocol.parameters.every(({ name }) => name !== own?.name))
      refuseSystemWord(protocol, text, scenario);
    if (own === null) throw new UsageError(`--set must be name=value, not "${text}".`);
    return { ...own, ofSystem };
  });
  // QUORUM depends on the replication factor, which may be set after it.
  const given = Object.fromEntries(settings.map(({ name, value }) => [name, value]));
  const cluster = { ...scenario, parameters: { ...scenario.parameters, ...given } };
  return Object.fromEntries(
    settings.map(({ name, ofSystem, value }) => [
      name,
      ofSystem ? resolveSystemSetting(protocol, ofSystem, cluster) : value,
    ]),
  );
};

/** Applies `--set`, in the words of the protocol or of a real system that it models. */
export const applySettings = (
  loaded: { readonly protocol: Protocol; readonly system?: RealSystem },
  scenario: Scenario,
  texts: readonly string[],
): Scenario => {
  if (texts.length === 0) return scenario;
  const { protocol, system = findSystem(protocol.id, scenario.freePlay?.system) } = loaded;
  try {
    const given = readParameters(protocol, scenario, texts);
    const changed = { ...scenario, parameters: { ...scenario.parameters, ...given } };
    const errors = [
      ...(system ? explainLostQuorum(system, scenario, changed, (name) => name in given) : []),
      ...Object.keys(given).flatMap((name) => explainIdleParameter(protocol, changed, name)),
    ];
    if (errors.length > 0)
      throw new UsageError(errors.map((error) => `--set: ${error}`).join('\n'));
    return changed;
  } catch (error) {
    throw error instanceof StorySyntaxError ? new UsageError(`--set ${error.message}`) : error;
  }
};
