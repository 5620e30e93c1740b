import {
  cannot,
  carrierDescriber,
  lazyNodeDescription,
  type NodeState,
  narrator,
  type Protocol,
} from '../../../kit/internal.ts';
import { commanderOf, generalsNode, type Order } from '../algorithm/byzantine-generals.ts';
import { cite, rules } from '../paper.ts';
import { copyPresentation } from './replicas.ts';

/** Shortens the two standard orders so that all votes fit under a node. */
const abbreviate = (order: string): string =>
  order === 'attack' ? 'A' : order === 'retreat' ? 'R' : order;

/** Describes a general for the stage and the inspector. */
export const describeNode = (state: NodeState) => {
  const { queue, battle, decision, received, role, self } = generalsNode.of(state);
  const isCommander = commanderOf(self) === self.id;
  const isDeliberating = role === 'deliberating';
  return lazyNodeDescription(
    {
      epoch: battle?.number ?? null,
      role: isCommander ? 'Commander' : 'Lieutenant',
      leads: isCommander,
      belief: isDeliberating
        ? 'is waiting for the last round to end'
        : decision === null
          ? 'has received no order'
          : `has decided: ${decision}`,
    },
    () => {
      const reports = [...received].filter(([path]) => path !== '');
      return {
        log: reports.slice(0, 6).map(([, value], index) => ({
          index: index + 1,
          epoch: battle?.number ?? 0,
          label: abbreviate(value),
          value,
          committed: !isDeliberating,
        })),
        logLength: reports.length,
        value: isDeliberating ? '' : (decision ?? ''),
        replica: decision,
        fields: {
          battle: battle?.number ?? 'none',
          decision: decision ?? 'none',
          received:
            reports
              .map(([path, value]) => `${value} via ${path.replaceAll(' ', ', ')}`)
              .join('; ') || 'nothing',
          'queued orders': isCommander ? queue.length : null,
        },
      };
    },
  );
};

/** Labels an order with the path that it has taken. */
export const describeMessage = carrierDescriber<Order>(
  copyPresentation,
  {
    order: ({ battle, path, signature, value }) => {
      const relays = path.slice(1).join(' ');
      const oral = relays === '' ? value : `${value} via ${relays}`;
      return [
        path.length === 1 ? 'data' : 'vote',
        // The paper writes v:0:i for a value signed by generals 0 and i.
        signature === null ? oral : [value, ...path].join(':'),
        ...(path.length === 1 ? [battle] : []),
      ];
    },
  },
  ({ battle }) => battle,
);

/** Describes one side of a partition, to which the other generals look like silent traitors. */
export const describePart: Protocol['describePart'] = (size, total, live = []) => {
  if (size === total) return { text: 'fully connected', brief: 'connected', able: true };
  const hasCommander =
    live.length === 0 ||
    live.some((state) => {
      const { self } = generalsNode.of(state);
      return commanderOf(self) === self.id;
    });
  return hasCommander
    ? { text: 'has the commander', brief: 'commander', able: true }
    : { ...cannot('get an order'), brief: 'no commander', able: false };
};

export const narrate = narrator(rules, cite, {
  onRestart: () => ({
    text: 'restarts with no record of earlier orders, which counts as a Byzantine fault',
    citation: cite('A1'),
  }),
});
