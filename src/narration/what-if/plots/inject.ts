import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { TableFault } from '../../../sim/protocol/tables.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { Intervention } from '../../../sim/scenario/intervention.ts';
import type { FaultPlan } from '../cases.ts';

/** Injects a fault, and returns the servers that are then down or cut off. */
type Injector = (run: Run, plan: FaultPlan) => readonly NodeId[];

const stop =
  (kind: 'kill' | 'pause'): Injector =>
  (run, plan) => {
    run.intervene({ kind, node: plan.node });
    return [plan.node];
  };

const crash = stop('kill');

const crashTwo: Injector = (run, plan) => {
  const { node, peers, reached, receivers } = plan;
  crash(run, plan);
  const second = reached?.[0] ?? receivers[0] ?? peers[0];
  if (second === undefined) return [node];
  run.intervene({ kind: 'kill', node: second });
  return [node, second];
};

const isolate: Injector = (run, plan) => {
  run.intervene({ kind: 'partition', groups: [[plan.node]] });
  return [plan.node];
};

/**
 * Injects a partition that puts the faulty server on a side with half of the servers that take part, rounded down and
 * counting itself.
 */
const partition: Injector = (run, plan) => {
  const { node, peers, reached } = plan;
  const side = [...new Set([node, ...(reached ?? []), ...peers])].slice(0, (peers.length + 1) / 2);
  run.intervene({ kind: 'partition', groups: [side] });
  return side;
};

/** How each fault begins, once the last messages have been delivered or lost. */
export const FAULT_INJECTORS: Readonly<Record<TableFault, Injector>> = {
  crash,
  restart: crash,
  'crash-two': crashTwo,
  pause: stop('pause'),
  isolate,
  heal: isolate,
  partition,
  lose: () => [],
  rival: () => [],
};

/** Returns the action that ends a fault, or null if the fault lasts. */
export const repairActionOf = (fault: TableFault, node: NodeId): Intervention | null => {
  if (fault === 'restart') return { kind: 'restart', node };
  if (fault === 'pause') return { kind: 'resume', node };
  return fault === 'heal' ? { kind: 'heal' } : null;
};
