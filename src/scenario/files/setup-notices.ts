import { freePlayOf } from '../../protocols/free-play.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { StoryNotice } from '../../story/story.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';
import { findIdleChanges } from '../idle-changes.ts';
import { describeCaveat, systemNotesOf } from '../real-system-notes.ts';
import type { RealSystem } from '../real-systems.ts';
import type { ScenarioPath } from '../schema/report.ts';
import {
  explainIdleDelay,
  explainIdleParameter,
  explainLostQuorum,
  warnOfLateRules,
} from '../setup-warnings.ts';

/** A remark about a line of a story or a JSON scenario. */
export interface FileNotice extends StoryNotice {
  /** Set if it is about the settings as a whole, and not about how its line was read. */
  readonly isAboutSetup?: boolean;
}

interface FileSetup {
  readonly protocol: Protocol;
  readonly scenario: Scenario;
  readonly system: RealSystem | undefined;
  readonly lineAt: (path: ScenarioPath) => number;
  /** Whether the file sets a parameter itself, and does not take it from its system. */
  readonly isGiven: (parameter: string) => boolean;
  /** Whether the author wrote a parameter, and not a preset that includes it. */
  readonly isTyped: (parameter: string, isPreset: boolean) => boolean;
}

/** Placing free play leaves its usual latency in the scenario, which is no mistake. */
const explainIdleLatency = (protocol: Protocol, scenario: Scenario): readonly string[] => {
  const latency = scenario.network?.latencyMicros;
  if (!isPlaced(scenario) || latency === undefined) return [];
  const isFromFreePlay =
    protocol.scenarios.length > 0 &&
    (scenario.revision ?? scenario.freePlay) !== undefined &&
    isSameValue(latency, freePlayOf(protocol).scenario.network?.latencyMicros);
  return isFromFreePlay
    ? []
    : [
        '"latency" has no effect, because "world" sets the latency of every link. Remove it, or change the links with an action such as "0 s link *>* latency 50 ms".',
      ];
};

/** A placed client asks the nearest server. A program that places a run keeps its settings, which is no mistake. */
const explainIdleRouting = (scenario: Scenario): readonly string[] => {
  if (!isPlaced(scenario) || (scenario.revision ?? scenario.freePlay) !== undefined) return [];
  const { firstServer: first = 'all', nextServer: next } = scenario.clientSettings ?? {};
  return [...(first === 'all' ? [] : ['first']), ...(next === undefined ? [] : ['next'])].map(
    (name) =>
      `"${name}" has no effect, because a client in a "world" asks the nearest server. Remove it.`,
  );
};

/**
 * Lists the settings of a file that do not do what they say. They are errors, unless the file states a revision: Quorate
 * saves such a file with the values that Setup hides, and its run is the one that its author watched.
 */
export const listSetupNotices = async (setup: FileSetup): Promise<readonly FileNotice[]> => {
  const { protocol, scenario, system, lineAt, isGiven, isTyped } = setup;
  const at = (
    path: ScenarioPath,
    sentences: readonly string[] = [],
    isError = scenario.revision === undefined,
  ): readonly FileNotice[] =>
    sentences.map((sentence) => ({ line: lineAt(path), sentence, isError, isAboutSetup: true }));
  const presets = Object.values(vocabularyOf(protocol).settings);
  const idleChanges = await findIdleChanges(protocol, scenario);
  return [
    ...at(
      ['protocol'],
      system && systemNotesOf(system).meetsCaveat?.(scenario) ? [describeCaveat(system)] : [],
      false,
    ),
    ...idleChanges.flatMap(({ id, sentence }) => at(['changes', id], [sentence])),
    ...at(['clientSettings'], explainIdleRouting(scenario)),
    ...at(['network', 'latencyMicros'], explainIdleLatency(protocol, scenario)),
    ...at(
      ['parameters', 'N'],
      system && explainLostQuorum(system, { ...scenario, ...system.settings }, scenario, isGiven),
    ),
    ...at(['rulesOffFromMicros'], explainIdleDelay(scenario)),
    ...at(['rulesOffFromMicros'], system && warnOfLateRules(system, scenario), false),
    ...Object.entries(scenario.parameters ?? {}).flatMap(([name, value]) => {
      const isPreset = presets.some(({ parameters }) => parameters?.[name] === value);
      return isTyped(name, isPreset)
        ? at(['parameters', name], explainIdleParameter(protocol, scenario, name))
        : [];
    }),
  ];
};
