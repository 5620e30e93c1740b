import {
  type AnyEffect,
  type ByzantineBehaviour,
  type EventRecord,
  type NodeId,
  type Obligation,
  split,
} from '../../../kit/internal.ts';

/** Returns Byzantine behaviours that withhold messages or replace their `value` field using `forge`. */
export const forgingBehaviours = (
  forge: (value: string) => string,
): Readonly<Record<string, ByzantineBehaviour>> => {
  const lie = (effect: AnyEffect): AnyEffect => {
    if (effect.kind !== 'send' || !('value' in effect.message)) return effect;
    const message = { ...effect.message, value: forge(String(effect.message.value)) };
    return { ...effect, message };
  };
  return {
    equivocating: {
      does: 'sends one value to half of its peers and a different value to the rest',
      change: (effects, { peers }) =>
        effects.map((effect) =>
          effect.kind === 'send' && peers.indexOf(effect.to) >= peers.length / 2
            ? lie(effect)
            : effect,
        ),
    },
    liar: { does: 'changes the value in every message', change: (effects) => effects.map(lie) },
    erratic: {
      does: 'changes the value in a random half of its messages',
      change: (effects, { random }) =>
        effects.map((effect, index) => (split(random, index) % 2 === 0 ? lie(effect) : effect)),
    },
    silent: {
      does: 'sends nothing to other servers',
      change: (effects) => effects.filter(({ kind }) => kind !== 'send'),
    },
  };
};

/** Returns the server that an event makes Byzantine, or null. */
export const corruptedBy = (record: EventRecord): NodeId | null => {
  if (record.kind !== 'intervention') return null;
  const { intervention } = record.entry;
  return intervention.kind === 'betray' && intervention.behaviour !== null
    ? intervention.node
    : null;
};

/** Requires progress only of a connected quorum of servers that have never been Byzantine. */
export const correctQuorumObligation = (quorum: number): Obligation => {
  const faulty = new Set<NodeId>();
  return {
    observe: (record) => {
      const corrupted = corruptedBy(record);
      if (corrupted !== null) faulty.add(corrupted);
    },
    owedSince: ({ server }, connected) =>
      faulty.has(server) || connected.filter((id) => !faulty.has(id)).length < quorum ? null : 0,
  };
};
