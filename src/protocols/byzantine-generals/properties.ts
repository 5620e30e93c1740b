import {
  coverNote,
  defineProperties,
  type FactSources,
  type Micros,
  type Monitor,
  milliseconds,
  type NodeId,
  responseLiveness,
  stableFacts,
  unforgeable,
  type Violation,
  violation,
} from '../../kit/internal.ts';
import { commanderOf, type General, generalsNode } from './byzantine-generals.ts';
import { cite } from './paper.ts';

const properties = defineProperties('byzantine-generals', cite, {
  agreement: {
    title: 'Agreement (IC1)',
    section: 'IC1',
    claim: 'All loyal lieutenants obey the same order.',
  },
  validity: {
    title: 'Validity (IC2)',
    section: 'IC2',
    claim: 'If the commander is loyal, every loyal lieutenant obeys the commander’s order.',
  },
  'somebody-can-be-served': {
    title: 'Termination',
    section: 'A3',
    claim: 'Each battle ends after m + 1 rounds, even if some generals are silent.',
  },
  decided: {
    title: 'A lieutenant decides',
    section: 'OM(m), step 3',
    claim: 'The last round ends and a lieutenant computes its decision.',
  },
  'told-otherwise': {
    title: 'Conflicting orders',
    section: 'OM(m), step 3',
    claim: 'A lieutenant has to decide between values that differ.',
  },
});

/** A general's decision in one instance. */
interface Decided {
  readonly node: NodeId;
  readonly battle: number;
  readonly begunAt: Micros;
  readonly value: string;
  readonly isCommander: boolean;
}

const sources: FactSources<General, Decided> = {
  read: generalsNode.read,
  concludes: (node, before, after) => {
    const { battle, decision, role, self } = after;
    if (before?.role !== 'deliberating' || battle === null || decision === null) return [];
    // The commander may start the next instance in the same step.
    const isOver = role === 'waiting' || before.queue.length > after.queue.length;
    if (!isOver) return [];
    const { begunAt, number } = before.battle ?? battle;
    const isCommander = commanderOf(self) === node;
    return [{ node, battle: number, begunAt, value: decision, isCommander }];
  },
};

type Condition = Pick<Monitor, 'id' | 'title' | 'claim' | 'citation'>;

/** Monitors the decisions of generals that were loyal and running throughout an instance. */
const amongLoyal = (
  condition: Condition,
  watch: () => (decided: Decided, isLoyal: (node: NodeId) => boolean) => Violation | null,
): Monitor => ({
  ...condition,
  kind: 'always',
  watch: (setup) => {
    const factsOf = stableFacts(sources)(setup);
    const disloyalUntil = new Map<NodeId, Micros>();
    const downUntil = new Map<NodeId, Micros>();
    const see = watch();
    return (record) => {
      if (record.kind === 'intervention') {
        const { intervention } = record.entry;
        const { kind } = intervention;
        if (kind === 'betray')
          disloyalUntil.set(
            intervention.node,
            intervention.behaviour === null ? record.atMicros : Number.POSITIVE_INFINITY,
          );
        else if (kind === 'kill') downUntil.set(intervention.node, Number.POSITIVE_INFINITY);
        else if (kind === 'restart') downUntil.set(intervention.node, record.atMicros);
      }
      for (const fact of factsOf(record)) {
        const isLoyal = (node: NodeId): boolean =>
          Math.max(disloyalUntil.get(node) ?? -1, downUntil.get(node) ?? -1) < fact.begunAt;
        const found = isLoyal(fact.node) ? see(fact, isLoyal) : null;
        if (found !== null) return found;
      }
      return null;
    };
  },
});

const ic1 = amongLoyal(properties.agreement, () => {
  const first = new Map<number, Decided>();
  return (decided) => {
    if (decided.isCommander) return null;
    const known = first.get(decided.begunAt) ?? decided;
    first.set(decided.begunAt, known);
    return known.value === decided.value
      ? null
      : violation(
          [known.node, decided.node],
          `In battle ${decided.battle}, loyal ${known.node} decided “${known.value}” but loyal ${decided.node} decided “${decided.value}”.`,
        );
  };
});

const ic2 = amongLoyal(properties.validity, () => {
  const orders = new Map<number, Decided>();
  const early = new Map<number, Decided[]>();
  const compare = (order: Decided, decided: Decided): Violation | null =>
    order.value === decided.value
      ? null
      : violation(
          [order.node, decided.node],
          `The loyal commander ${order.node} ordered “${order.value}”, but ${decided.node} decided “${decided.value}”.`,
        );
  return (decided, isLoyal) => {
    const { begunAt } = decided;
    if (decided.isCommander) {
      orders.set(begunAt, decided);
      const others = early.get(begunAt) ?? [];
      early.delete(begunAt);
      return others.map((each) => compare(decided, each)).find((each) => each !== null) ?? null;
    }
    const order = orders.get(begunAt);
    if (order !== undefined) return isLoyal(order.node) ? compare(order, decided) : null;
    early.set(begunAt, [...(early.get(begunAt) ?? []), decided]);
    return null;
  };
});

/** A reply needs no quorum, only m + 1 rounds for each queued instance. */
const termination = responseLiveness(properties['somebody-can-be-served'], {
  needs: () => [],
  within: ({ parameters }) =>
    20 * (Number(parameters['m']) + 1) * Number(parameters['round']) + milliseconds(500),
  patience: () => milliseconds(100),
});

export const safety: readonly Monitor[] = [
  ic1,
  ic2,
  termination,
  unforgeable('byzantine-generals', cite('A4')),
];

export const coverage: readonly Monitor[] = [
  coverNote(properties.decided, ({ id }) => id === 'decided'),
  coverNote(
    properties['told-otherwise'],
    ({ id, data }) => id === 'decided' && data?.['conflicting'] === true,
  ),
];
