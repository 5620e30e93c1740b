import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { degradationIn, isLinkReset } from '../../sim/scenario/degradation.ts';
import { type Intervention, isDestruction } from '../../sim/scenario/intervention.ts';
import { isScenery } from '../../sim/scenario/link-condition.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { movesOnlyClients } from './client-moves.ts';
import { groupAdjacent } from './group-adjacent.ts';

/** A script entry, or something that stands for one, such as its record or its stop. */
interface Timed {
  readonly atMicros: Micros;
}

/**
 * A gesture: one thing that the user did, which may take several script entries, such as crashing two servers or
 * cutting both directions of a link.
 */
export interface UserActionGroup<Item> {
  /** The kind of the main actions, or `move` if the gesture only moves clients to another side of a partition. */
  readonly kind: Intervention['kind'] | 'move';
  readonly items: readonly Item[];
  /**
   * The items without those that merely accompany them: a crash's dropped messages, the setup's link settings that a
   * heal restores, and the cuts before a request.
   */
  readonly main: readonly Item[];
  /** The last of `main`. */
  readonly last: Item;
}

/** Groups items by their time, in order of time. Items with the same time keep their order. */
export const groupByInstant = <Item extends Timed>(
  items: readonly Item[],
): readonly (readonly [Item, ...Item[]])[] =>
  groupAdjacent(
    items.toSorted((one, other) => one.atMicros - other.atMicros),
    ({ atMicros }) => `${atMicros}`,
  );

interface Entry<Item> extends Timed {
  readonly item: Item;
  readonly intervention: Intervention;
}

/** Maps each client that was added to the run for a request to the index of that request in `entries`. */
const findNewClients = (
  { clients }: Scenario,
  entries: readonly Entry<unknown>[],
): ReadonlyMap<NodeId, number> =>
  new Map(
    clients.flatMap(({ byHand }, index) => {
      const id = `c${index + 1}`;
      const isFirst = ({ intervention }: Entry<unknown>): boolean =>
        intervention.kind === 'operation' && intervention.client === id;
      return byHand ? [[id, entries.findIndex(isFirst)] as const] : [];
    }),
  );

/** Returns the entries that only put a client on its side: a new client's cuts, or a partition that moves no server. */
const findClientMoves = (
  scenario: Scenario,
  entries: readonly Entry<unknown>[],
): ReadonlySet<Entry<unknown>> => {
  const newClients = findNewClients(scenario, entries);
  const servers = [
    ...serverIds(scenario),
    ...entries.flatMap(({ intervention: each }) => (each.kind === 'addNode' ? each.node : [])),
  ];
  return new Set(
    entries.filter(({ atMicros, intervention }, index) => {
      if (intervention.kind === 'partition')
        return movesOnlyClients(intervention, entries.slice(0, index), servers);
      return (
        intervention.kind === 'cut' &&
        [intervention.from, intervention.to].some((id) => {
          const request = newClients.get(id) ?? -1;
          return request > index && entries[request]?.atMicros === atMicros;
        })
      );
    }),
  );
};

/**
 * Groups a script, or the records or stops of its entries, into gestures in order of time. A gesture consists of
 * adjacent entries of the same kind and time. Dropped messages join their crash, and the cuts or partition that put a
 * client on its side join its request.
 */
export const groupByUserAction = <Item extends Timed>(
  scenario: Scenario,
  items: readonly Item[],
  interventionOf: (item: Item) => Intervention,
): readonly UserActionGroup<Item>[] => {
  const instants = groupByInstant(
    items.map((item) => ({ item, atMicros: item.atMicros, intervention: interventionOf(item) })),
  );
  const moves = findClientMoves(scenario, instants.flat());
  const scenery = new Set(
    instants.flatMap((instant) => {
      const heal = instant.findIndex(({ intervention }) => isLinkReset(intervention));
      return heal < 0
        ? []
        : instant.slice(heal).filter((each) => isScenery(scenario, each.intervention));
    }),
  );
  const keyOf = (entry: Entry<Item>): string => {
    if (moves.has(entry)) return 'operation';
    if (scenery.has(entry)) return 'heal';
    // A destruction and a lossy or slow network get keys of their own, because they are worded differently from the
    // crash or change of links that the script uses for them.
    if (isDestruction(entry.intervention)) return 'destruction';
    const degradation = degradationIn(entry.intervention);
    return degradation ? Object.keys(degradation).join() : entry.intervention.kind;
  };
  return instants.flatMap((instant) => {
    const series = groupAdjacent(instant, keyOf);
    const joined = groupAdjacent(series, (own) => {
      const index = series.indexOf(own);
      const neighbours = own[0].intervention.kind === 'drop' ? [index + 1, index - 1] : [];
      const crash = neighbours
        .map((each) => series[each]?.[0])
        .find((each) => each?.intervention.kind === 'kill');
      return keyOf(crash ?? own[0]);
    });
    return joined.map((group): UserActionGroup<Item> => {
      const entries = group.flat();
      const leading = entries.filter(
        (each) => !moves.has(each) && !scenery.has(each) && each.intervention.kind !== 'drop',
      );
      const main = leading.length > 0 ? leading : entries;
      const last = main.at(-1) ?? group[0][0];
      return {
        kind: moves.has(last) ? 'move' : last.intervention.kind,
        items: entries.map(({ item }) => item),
        main: main.map(({ item }) => item),
        last: last.item,
      };
    });
  });
};
