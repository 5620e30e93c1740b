/** Readings that are built from those of `fact-reading.ts`. */

import type { NodeId } from '../../sim/data/identifiers.ts';
import { type FactReading, type FactSources, sharedInRun, volatileFacts } from './fact-reading.ts';

/** Drops the facts of nodes that have ever been Byzantine, since guarantees cover only honest nodes. */
export const honestOnly = <Fact extends { readonly node: NodeId }>(
  reading: FactReading<Fact>,
): FactReading<Fact> =>
  sharedInRun({}, (setup) => {
    const factsOf = reading(setup);
    const traitors = new Set<NodeId>();
    return (record) => {
      if (record.kind === 'intervention') {
        const { intervention } = record.entry;
        if (intervention.kind === 'betray' && intervention.behaviour !== null)
          traitors.add(intervention.node);
      }
      const facts = factsOf(record);
      return traitors.size === 0 ? facts : facts.filter(({ node }) => !traitors.has(node));
    };
  });

/** A change of a server's state. `before` is null on a start. */
export interface ServerChange<Known> {
  readonly node: NodeId;
  readonly before: Known | null;
  readonly after: Known;
}

/** Reads every change of a server's state immediately, without waiting for the disk. */
export const serverChanges = <Known>(
  read: FactSources<Known, never>['read'],
): FactReading<ServerChange<Known>> =>
  volatileFacts({ read, decides: (node, before, after) => [{ node, before, after }] });
