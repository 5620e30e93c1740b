import { isRead } from '../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../sim/data/identifiers.ts';
import { seconds } from '../sim/data/time.ts';
import type { LibraryScenario } from '../sim/protocol/parts/teaching.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import { omitFields, STORY_GROUPS } from '../sim/scenario/fields.ts';
import { findStory } from '../sim/scenario/origin.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';

/** The ID of the scenario in which only the user's actions disturb the cluster. */
export const FREE_PLAY = 'free-play';

/** How the library lists free play. */
export const FREE_PLAY_TITLE = 'Free play';
export const FREE_PLAY_SUMMARY = 'A quiet cluster in which no client acts until you do.';

/** One client for each side of a partition. */
const MOST_CLIENTS = 2;

type Source = Pick<Protocol, 'freePlay' | 'operations' | 'scenarios'>;

/** Returns whether a scenario is free play, including any actions and settings that the user has added. */
export const isFreePlay = ({ freePlay, captions = [] }: Scenario): boolean =>
  freePlay !== undefined && captions.length === 0;

/** Returns whether a scenario is free play in which someone has acted. */
export const hasFreeActions = (scenario: Scenario): boolean =>
  isFreePlay(scenario) && scenario.script.some(({ atMicros }) => atMicros > 0);

/** Returns whether a cluster has a table of cases, which needs a request and a second server. A protocol may offer it only when a link `isAsking`. */
export const hasCases = (
  { freePlay, operations }: Pick<Protocol, 'freePlay' | 'operations'>,
  scenario: Scenario,
  isAsking = false,
): boolean =>
  (freePlay?.question !== null || isAsking || isWhatIfCase(scenario)) &&
  scenario.nodes > 1 &&
  !operations.every(isRead);

/** Returns whether a scenario began as a case of the What if table. */
export const isWhatIfCase = (scenario: Scenario): boolean =>
  scenario.freePlay?.question !== undefined;

/** Returns whether a scenario began with prepared actions: an experiment or a case. */
export const isPrepared = (scenario: Scenario): boolean =>
  scenario.freePlay?.experiment !== undefined || isWhatIfCase(scenario);

/** Returns the ID under which the library lists a scenario, if it is one of its stories or plain free play. */
export const libraryIdOf = ({ scenarios }: Source, scenario: Scenario): string | undefined => {
  if (!isFreePlay(scenario)) return findStory(scenarios, scenario)?.id;
  return isPrepared(scenario) || scenario.freePlay?.system ? undefined : FREE_PLAY;
};

/** Derives free play from a protocol's first scenario, without its workloads, faults and captions. */
const derive = (protocol: Source, first: LibraryScenario): LibraryScenario => {
  const { rulesOff, ...given } = omitFields(first.scenario, ...STORY_GROUPS, 'actions', 'origin');
  const { nodes, regions, positions } = given;
  const count = Math.min(MOST_CLIENTS, given.clients.length || protocol.operations.length);
  const exists = (id: NodeId): boolean => isServerId(id) || Number(id.slice(1)) <= count;
  return {
    id: FREE_PLAY,
    summary: FREE_PLAY_SUMMARY,
    opensAtMicros: first.opensAtMicros,
    scenario: {
      ...given,
      title: FREE_PLAY_TITLE,
      freePlay: {},
      clients: Array.from({ length: count }, (_, index) => ({
        prefers: given.clients[index]?.prefers ?? `n${index * Math.floor(nodes / 2) + 1}`,
      })),
      ...(regions && {
        regions: {
          ...regions,
          names: regions.names.map((each) => ({ ...each, nodes: each.nodes.filter(exists) })),
        },
      }),
      ...(positions && {
        positions: Object.fromEntries(Object.entries(positions).filter(([id]) => exists(id))),
      }),
      // Clock errors at time 0 are part of the setting.
      script: first.scenario.script.filter(
        ({ atMicros, intervention: { kind } }) =>
          atMicros === 0 && (kind === 'setClock' || kind === 'jumpClock'),
      ),
      untilMicros: seconds(3_600),
      ...protocol.freePlay?.settings,
    },
  };
};

/** Returns a protocol's stories followed by free play, unless a story of its own has that ID. */
export const scenariosOf = (protocol: Source): readonly LibraryScenario[] => {
  const { scenarios } = protocol;
  const [first] = scenarios;
  return first === undefined || scenarios.some(({ id }) => id === FREE_PLAY)
    ? scenarios
    : [...scenarios, derive(protocol, first)];
};

/** Returns a protocol's free play. Throws if it has no scenario to derive it from. */
export const freePlayOf = (protocol: Source): LibraryScenario => {
  const found = scenariosOf(protocol).find(({ id }) => id === FREE_PLAY);
  if (found === undefined) throw new Error('A protocol needs a scenario for free play.');
  return found;
};
