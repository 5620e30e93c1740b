import type { Micros } from '../data/time.ts';
import type { Regions } from './regions.ts';

/**
 * The round trip in milliseconds from each region to those after it. Stories name these regions, so the figures never change.
 * Source: Microsoft, "Azure network round-trip latency statistics", medians of the 30 days to 2 July 2026.
 */
const ROUND_TRIP_MILLIS = {
  california: [74, 174, 138, 227, 110, 145],
  virginia: [121, 74, 205, 172, 199],
  saopaulo: [174, 307, 265, 297],
  dublin: [148, 229, 263],
  pune: [127, 151],
  tokyo: [103],
  sydney: [],
} as const;

/** An assumption: the source gives no figure within a region. */
const LOCAL_ROUND_TRIP_MILLIS = 1;

/** The ID of one of the seven regions. */
export type WorldRegion = keyof typeof ROUND_TRIP_MILLIS;

/** Whether a name is the ID of one of the seven regions. */
export const isWorldRegion = (name: string): name is WorldRegion =>
  Object.hasOwn(ROUND_TRIP_MILLIS, name);

/** The seven regions, from west to east. */
export const WORLD_REGIONS: readonly WorldRegion[] =
  Object.keys(ROUND_TRIP_MILLIS).filter(isWorldRegion);

/** The region of each server and client. */
export type RegionPlacement = Readonly<Record<string, WorldRegion>>;

/** Returns the round trip between two regions. */
export const roundTripMicros = (from: WorldRegion, to: WorldRegion): Micros => {
  const offset = WORLD_REGIONS.indexOf(to) - WORLD_REGIONS.indexOf(from);
  const row: readonly number[] = ROUND_TRIP_MILLIS[offset > 0 ? from : to];
  const millis = from === to ? LOCAL_ROUND_TRIP_MILLIS : row[Math.abs(offset) - 1];
  if (millis === undefined) throw new Error(`No round trip is listed from ${from} to ${to}.`);
  return 1_000 * millis;
};

/** Returns the regions of a placement, in the order of their first nodes. One way takes half of the round trip. */
export const regionsFor = (placement: RegionPlacement): Regions => {
  const used = [...new Set(Object.values(placement))];
  return {
    names: used.map((name) => ({
      name,
      nodes: Object.keys(placement).filter((id) => placement[id] === name),
    })),
    latencyMicros: used.map((from) =>
      used.map((to) => [roundTripMicros(from, to) / 2, roundTripMicros(from, to) / 2]),
    ),
    placed: true,
  };
};

/** Returns the nodes that are listed in any of the seven regions. */
export const listedPlacement = (regions: Regions | undefined): RegionPlacement =>
  Object.fromEntries(
    (regions?.names ?? []).flatMap(({ name, nodes }) =>
      isWorldRegion(name) ? nodes.map((id) => [id, name]) : [],
    ),
  );
