import type { ReplicaDecisions } from '../../sim/protocol/replica-data.ts';
import { groupBy, type Held, idsOf, type ReplicaDifference } from './difference.ts';

/** Compares the decisions of the latest round that has any, and returns those on which servers differ. */
export const compareDecisions = (
  servers: readonly Held<ReplicaDecisions>[],
): ReplicaDifference[] => {
  const deciders = servers.filter(({ data }) => data.decisions.size > 0);
  const round = Math.max(0, ...deciders.map(({ data }) => data.round ?? 0));
  const names = new Set(
    deciders.flatMap(({ data }) => ((data.round ?? 0) === round ? [...data.decisions.keys()] : [])),
  );
  return [...names].flatMap((name): ReplicaDifference[] => {
    const valueAt = ({ data }: Held<ReplicaDecisions>): string | null =>
      (data.round ?? 0) === round ? (data.decisions.get(name) ?? null) : null;
    const concerned = servers.filter(
      ({ data }) => (data.round ?? 0) <= round && (!data.isPartial || data.decisions.has(name)),
    );
    const [first] = concerned;
    if (first === undefined || concerned.every((each) => valueAt(each) === valueAt(first)))
      return [];
    const behind = idsOf(concerned.filter((each) => valueAt(each) === null));
    const sides = groupBy(
      concerned.filter((each) => valueAt(each) !== null),
      (each) => valueAt(each) ?? '',
    ).map((side) => ({
      nodes: idsOf(side),
      labels: side.slice(0, 1).flatMap((each) => valueAt(each) ?? []),
    }));
    const position = { kind: 'decisions', name, verb: first.data.verb ?? 'learn' } as const;
    const labels = sides.length === 1 ? sides.flatMap((side) => side.labels) : [];
    return [
      {
        behind,
        conflicting: sides.length > 1 ? sides.flatMap(({ nodes }) => nodes) : [],
        conflict: sides.length > 1 ? { kind: 'conflict', position, sides } : null,
        lag:
          behind.length > 0
            ? { kind: 'behind', position, nodes: behind, lacks: 'item', labels }
            : null,
      },
    ];
  });
};
