import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Returns the clients that get a card. A story leaves out those that never send a request. */
export const clientsWithCards = (
  ids: readonly NodeId[],
  { captions = [], clients, script }: Pick<Scenario, 'captions' | 'clients' | 'script'>,
): readonly NodeId[] =>
  ids.filter((id) => {
    const { byHand, workload } = clients[Number(id.slice(1)) - 1] ?? {};
    return (
      captions.length === 0 ||
      byHand ||
      workload !== undefined ||
      script.some(({ intervention }) => 'client' in intervention && intervention.client === id)
    );
  });
