import { formatCount, formatList } from '../../kit/presentation/words.ts';
import { ProtocolError } from '../../sim/scenario/errors.ts';
import type { HuntPlan } from '../attempt.ts';
import { openingOf, searchPass } from './pass.ts';
import { type SearchOutcome, sizesOf } from './plan.ts';

const MAX_FOCUSED_ORDERS = 400;

/**
 * Searches up to `maxOrders` orders of deliveries, timeouts, losses, duplicates and restarts for a violation of
 * safety. It samples paths through the model checker's states, where a repeated step runs no code.
 * A pass for each `Focus` follows those for each size.
 */
export const searchOrders = (plan: HuntPlan, maxOrders: number): SearchOutcome => {
  const sizes = sizesOf(plan);
  let [orders, depth, situations] = [0, 0, 0];
  const total = sizes.reduce((sum, nodes) => sum + nodes);
  const [small, large] = [Math.min(...sizes), Math.max(...sizes)];
  const most = Math.min(maxOrders / 2, MAX_FOCUSED_ORDERS);
  const focused = [
    { focus: 'stragglers', nodes: small, count: most },
    { focus: 'retries', nodes: small, count: maxOrders / 6 },
    // Of three servers, one reply already completes a majority.
    { focus: 'copies', nodes: large, count: most },
  ] as const;
  const passes = [
    ...sizes.map((nodes) => ({ focus: null, nodes, count: (maxOrders * nodes) / total })),
    ...focused,
  ];
  for (const { count, focus, nodes } of passes) {
    const opening = openingOf({ ...plan.scenario, nodes });
    try {
      const searched = searchPass(plan, opening, { maxOrders: Math.ceil(count), focus });
      if (searched.found !== null) return { found: searched.found };
      orders += searched.orders;
      situations += searched.situations;
      depth = Math.max(depth, searched.depth);
    } catch (error) {
      // A server cannot start.
      if (error instanceof ProtocolError) return { found: opening };
      throw error;
    }
  }
  return {
    extent: `Tried ${formatCount(orders, 'order')} of up to ${formatCount(depth, 'step')} with ${formatList(sizes.map(String))} servers, and reached ${formatCount(situations, 'situation')}. This is a sample, not a proof.`,
  };
};
