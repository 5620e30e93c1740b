import { isSameValue } from '../sim/data/same-value.ts';
import type { Regions } from '../sim/scenario/regions.ts';
import {
  isWorldRegion,
  listedPlacement,
  regionsFor,
  WORLD_REGIONS,
  type WorldRegion,
} from '../sim/scenario/world-regions.ts';
import { findName, foldName, unknownName } from './names.ts';
import { readNodes } from './node-names.ts';
import { type Reader, StorySyntaxError } from './tokens.ts';
import type { Vocabulary } from './vocabulary.ts';

/** Looks ahead for a region's name, which may have an accent and a space: `São Paulo`. */
export const peekWorldRegion = (
  reader: Reader,
): { readonly region: WorldRegion; readonly length: number } | undefined =>
  [1, 2].flatMap((length) => {
    const typed = [reader.peek()?.text, reader.peek(1)?.text].slice(0, length).join('');
    const region = foldName(typed.normalize('NFD'));
    return isWorldRegion(region) ? { region, length } : [];
  })[0];

/** The most servers and clients of a scenario. Each line copies the placement, so the limit also bounds that work. */
const MAX_PLACED_NODES = 1_016;

/** Reads the rest of `world virginia n1 c1 | tokyo n2`, which adds to an `earlier` placement. */
export const readWorld = (reader: Reader, earlier: Regions | undefined): Regions => {
  if (earlier !== undefined && !earlier.placed)
    throw new StorySyntaxError('A story cannot have both "world" and "regions". Keep one.');
  const placement = { ...listedPlacement(earlier) };
  do {
    const found = peekWorldRegion(reader);
    if (found === undefined) {
      const { text } = reader.next('regions such as "virginia n1 c1 | tokyo n2"');
      throw new StorySyntaxError(unknownName('region', text, WORLD_REGIONS));
    }
    reader.skip(found.length);
    for (const id of readNodes(reader)) {
      if (id in placement)
        throw new StorySyntaxError(`${id} is placed twice. Name each node in one region.`);
      placement[id] = found.region;
    }
    if (Object.keys(placement).length > MAX_PLACED_NODES)
      throw new StorySyntaxError('"world" places more nodes than a run can have. Remove some.');
  } while (reader.take('|', '/', ',') || peekWorldRegion(reader));
  return regionsFor(placement);
};

/** Formats regions with the keyword `world`. Returns null if they have other latencies, or if the protocol uses that word. */
export const printWorld = (
  regions: Regions,
  { parameters, phrases = {} }: Vocabulary,
): string | null =>
  isSameValue(regions, regionsFor(listedPlacement(regions))) &&
  !findName('world', [...parameters.map(({ name }) => name), ...Object.keys(phrases)])
    ? `world ${regions.names.map(({ name, nodes }) => `${name} ${nodes.join(' ')}`).join(' | ')}`
    : null;
