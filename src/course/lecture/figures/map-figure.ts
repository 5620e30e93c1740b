import { formatDuration, formatList } from '../../../kit/presentation/words.ts';
import {
  applyPresetPlacement,
  firstLeaderOf,
  PRESET_PLACEMENTS,
  regionPlacementOf,
} from '../../../narration/setup.ts';
import { isServerId, type NodeId } from '../../../sim/data/identifiers.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { formatRegion } from '../../../sim/scenario/regions.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import {
  listedPlacement,
  type RegionPlacement,
  roundTripMicros,
  WORLD_REGIONS,
  type WorldRegion,
} from '../../../sim/scenario/world-regions.ts';
import { closestName, findName, unknownName } from '../../../story/names.ts';
import { Reader, StorySyntaxError, tokenize } from '../../../story/tokens.ts';
import { peekWorldRegion, readWorld } from '../../../story/world-settings.ts';
import { excerpt } from '../../../text/characters.ts';
import { CourseError } from '../../course.ts';
import { loadSlideRun } from './slide-run.ts';

/** The world's regions with their nodes, and the round trips from one of them. */
export interface MapFigure {
  readonly kind: 'map';
  readonly placement: RegionPlacement;
  readonly leader: NodeId | undefined;
  /** The region from which the round trips are measured. */
  readonly origin: WorldRegion;
  /** Explains the times and the marked server. */
  readonly legend: string;
  readonly description: string;
  readonly protocol?: Protocol;
}

interface Source extends Pick<MapFigure, 'leader' | 'placement' | 'protocol'> {
  /** The protocol's word for its leader. */
  readonly role?: string | undefined;
}

/** More would cover the next region or leave the map. */
const MAX_NODES_PER_REGION = 9;
const READY_SERVER_COUNT = 5;

const LINK = /^(\S+\/\S*?)[,;]?(?: (.*))?$/;
const OPTION = /(?:^|[ ,;])(?:(?:with|and) )?(leader|from)\b[ :=]*(?:(?:is|in) )*/i;

const sourceOf = (protocol: Protocol, scenario: Scenario): Source => {
  const { id, role } = firstLeaderOf(protocol, scenario) ?? {};
  return {
    protocol,
    placement: regionPlacementOf(scenario),
    leader: id,
    role: role?.toLowerCase(),
  };
};

const loadLinkPlacement = async (link: string, rest = ''): Promise<Source> => {
  if (rest !== '')
    throw new CourseError(
      `Unexpected ${excerpt(rest)} after the link. Only "leader n1" and "from tokyo" can follow.`,
    );
  const { protocol, scenario } = await loadSlideRun(link);
  if (Object.keys(regionPlacementOf(scenario)).length === 0)
    throw new CourseError(
      'This run has no servers on the map. Choose its regions and copy the link again, or write "map three regions".',
    );
  return sourceOf(protocol, scenario);
};

const readPlacement = (text: string): Source => {
  if (text === '') return { placement: {}, leader: undefined };
  const ready = PRESET_PLACEMENTS.find(({ label }) => findName(text, [label]));
  if (ready) return { placement: applyPresetPlacement(ready, READY_SERVER_COUNT), leader: 'n1' };
  try {
    const reader = new Reader(tokenize(text));
    if (!peekWorldRegion(reader) && !closestName(reader.word() ?? '', WORLD_REGIONS)) {
      const labels = PRESET_PLACEMENTS.map(({ label }) => label.toLowerCase());
      throw new CourseError(
        `${unknownName('placement', text, labels)} You can also give a link, or list the nodes, as in "map virginia n1 c1 | dublin n2 n3". The regions are ${formatList(WORLD_REGIONS)}.`,
      );
    }
    const placement = listedPlacement(readWorld(reader, undefined));
    reader.end('the placement', 'Write it as in "map virginia n1 c1 | dublin n2 n3, leader n1".');
    return { placement, leader: undefined };
  } catch (error) {
    throw error instanceof StorySyntaxError ? new CourseError(error.message) : error;
  }
};

const findRegion = (typed: string): WorldRegion | undefined =>
  findName(typed.normalize('NFD'), WORLD_REGIONS);

const nodesIn = (placement: RegionPlacement, region: WorldRegion | undefined): readonly NodeId[] =>
  Object.keys(placement).filter((id) => placement[id] === region);

const readLeader = (typed: string, placement: RegionPlacement): NodeId => {
  const servers = Object.keys(placement).filter(isServerId);
  const leader = findName(typed, servers) ?? nodesIn(placement, findRegion(typed)).find(isServerId);
  if (leader !== undefined) return leader;
  throw new CourseError(
    `The leader ${excerpt(typed)} is not a server on the map. ${servers.length > 0 ? `Use one of: ${servers.join(', ')}.` : 'Place it, as in "map virginia n1, leader n1".'}`,
  );
};

const readOrigin = (typed: string): WorldRegion => {
  const region = findRegion(typed);
  if (region === undefined) throw new CourseError(unknownName('region', typed, WORLD_REGIONS));
  return region;
};

/** Splits the options `leader` and `from` off a text. */
const splitOptions = (text: string): readonly [string, ReadonlyMap<string, string>] => {
  const [subject = '', ...words] = text.split(OPTION).map((each) => each.replace(/[ ,;.]+$/, ''));
  const options = new Map<string, string>();
  for (let index = 0; index < words.length; index += 2) {
    const name = words[index]?.toLowerCase() ?? '';
    if (options.has(name)) throw new CourseError(`The map has "${name}" twice. Remove one.`);
    options.set(name, words[index + 1] ?? '');
  }
  return [subject, options];
};

const createMap = (
  { role = 'leader', ...source }: Source,
  chosenOrigin?: WorldRegion,
): MapFigure => {
  const { leader, placement } = source;
  const origin =
    chosenOrigin ?? placement[leader ?? 'c1'] ?? Object.values(placement)[0] ?? 'virginia';
  const leading = leader === undefined ? [] : [`${leader} is the ${role}.`];
  const places = WORLD_REGIONS.flatMap((region) => {
    const nodes = nodesIn(placement, region);
    return nodes.length > 0 ? `${formatRegion(region)} has ${formatList(nodes)}.` : [];
  });
  const trips = WORLD_REGIONS.filter((region) => region !== origin).map(
    (region) => `${formatRegion(region)} ${formatDuration(roundTripMicros(origin, region))}`,
  );
  const from = `Round trips from ${formatRegion(origin)}`;
  return {
    ...source,
    kind: 'map',
    leader,
    origin,
    legend: [`${from} (Azure, 2026).`, ...leading].join(' '),
    description: ['A map of regions.', ...places, ...leading, `${from}: ${trips.join(', ')}.`].join(
      ' ',
    ),
  };
};

/** Returns the map of a placed scenario, with the round trips from its first leader. */
export const mapOfScenario = (protocol: Protocol, scenario: Scenario): MapFigure =>
  createMap(sourceOf(protocol, scenario));

/** Loads what follows `figure: map`. Throws a `CourseError`. */
export const loadMapFigure = async (text: string): Promise<MapFigure> => {
  const [subject, options] = splitOptions(text);
  const [, link, rest] = LINK.exec(subject) ?? [];
  const source = link === undefined ? readPlacement(subject) : await loadLinkPlacement(link, rest);
  const { placement } = source;
  const crowded = WORLD_REGIONS.find(
    (each) => nodesIn(placement, each).length > MAX_NODES_PER_REGION,
  );
  if (crowded)
    throw new CourseError(
      `A slide can draw ${MAX_NODES_PER_REGION} nodes in a region. Remove some from ${formatRegion(crowded)}.`,
    );
  const [typedLeader, typedOrigin] = [options.get('leader'), options.get('from')];
  const leader = typedLeader === undefined ? source.leader : readLeader(typedLeader, placement);
  return createMap(
    { ...source, leader },
    typedOrigin === undefined ? undefined : readOrigin(typedOrigin),
  );
};
