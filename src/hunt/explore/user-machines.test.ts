import { describe, expect, it } from 'vitest';
import { abdNode } from '../../protocols/abd/algorithm/abd.ts';
import { abd } from '../../protocols/abd/index.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { clusterSpace } from './cluster-space.ts';
import { initialScenario } from './initial-scenario.ts';
import { Model } from './model.ts';
import { type Space, search } from './search.ts';
import { abdServers } from './testing/abd-register.ts';
import { registerOf } from './testing/register.ts';
import { valueNames } from './value-names.ts';

const all = { depth: Infinity, states: Infinity };

/** Each client writes at its own server, then reads at the next. */
const writeThenRead = (nodes: number, clients: number): Scenario => ({
  protocol: 'abd',
  seed: 1,
  nodes,
  clients: Array.from({ length: clients }, () => ({})),
  script: Array.from({ length: clients }, (_, client) =>
    [
      { kind: 'put', key: 'x', value: 'ABC'[client] ?? '' } as const,
      { kind: 'get', key: 'x' } as const,
    ].map((operation, place) => ({
      atMicros: 0,
      intervention: {
        kind: 'operation' as const,
        client: `c${client + 1}`,
        operation,
        to: `n${((client + place) % nodes) + 1}`,
      },
    })),
  ).flat(),
  untilMicros: 1_000_000,
});

type History = Readonly<Record<NodeId, readonly unknown[]>>;

/**
 * Counts the states of the library's machines, set up like stateright's model: a busy server
 * ignores clients, and the linearizability checker's history is part of the state. Like that model,
 * it ignores the order of replies and the responders to completed operations.
 */
const statesOfOwn = (nodes: number, clients: number): number => {
  const model = new Model(abd, initialScenario(writeThenRead(nodes, clients)));
  const nameOf = valueNames();
  const cluster = clusterSpace(model, { timers: 0, crashes: 0 });

  const histories: History[] = [];
  const numbers = new Map<string, number>();
  const numberOf = (history: History): number => {
    const text = nameOf(history);
    const number = numbers.get(text) ?? histories.push(history) - 1;
    numbers.set(text, number);
    return number;
  };
  /** Records, per client, each invocation with the others' completed counts, and each result. */
  const after = (history: History, records: readonly EventRecord[]): History => {
    const events = new Map(Object.entries(history));
    for (const { effects, node } of records) {
      if (node === null) continue;
      for (const effect of effects) {
        const own = events.get(node) ?? [];
        if (effect.kind === 'complete') {
          events.set(node, [...own, effect.outcome, effect.result]);
        } else if (effect.kind === 'invoke') {
          const ended = [...events].map(([id, all]) => (id === node ? 0 : all.length / 3) | 0);
          events.set(node, [...own, ended]);
        }
      }
    }
    return Object.fromEntries(events);
  };

  const next = new Int32Array(1_000);
  const space: Space = {
    first: [numberOf(after({}, model.opening)), ...cluster.first],
    leave: (state, length, reach) => {
      const [history = 0] = state;
      cluster.leave(state.subarray(1), length - 1, (there, size, move) => {
        const step = model.steps[move];
        const [record] = step?.records ?? [];
        const server = abdNode.read(record?.before ?? null);
        const isAsked = record?.kind === 'deliver' && record.message.message.type === 'request';
        if (isAsked && server !== null && server.operations.size > 0) return;
        next[0] = numberOf(after(histories[history] ?? {}, step?.records ?? []));
        next.set(there.subarray(0, size), 1);
        reach(next, size + 1, move);
      });
    },
  };

  const known = new Map<number, string>();
  const seen = (number: number): string => {
    const text = known.get(number);
    if (text !== undefined) return text;
    const { place, state } = model.locals[number] ?? {};
    const server = abdNode.read(state ?? null);
    const operations = [...(server?.operations ?? [])].map(([name, operation]) => [
      name,
      { ...operation, answered: operation.answered.toSorted(), isUnanimous: null },
    ]);
    const made = nameOf([place, server === null ? state : [[...server.copies], operations]]);
    known.set(number, made);
    return made;
  };
  const states = new Set<string>();
  const buffer = new Int32Array(1_000);
  const { end } = search(space, all, {
    isEnough: (_from, _move, number, reached) => {
      if (number === null) return false;
      const [history, ...words] = buffer.subarray(0, reached.read(number, buffer));
      const { length } = model.nodeIds;
      states.add([history, ...words.slice(0, length).map(seen), ...words.slice(length)].join());
      return false;
    },
  });
  expect(end).toBe('all');
  return states.size + 1;
};

describe('the library’s ABD register has as many states as stateright’s model', () => {
  it('for two clients and two servers, as published: 544', () => {
    expect(statesOfOwn(2, 2)).toBe(544);
  });

  it('for one client and three servers', () => {
    expect(statesOfOwn(3, 1)).toBe(search(registerOf(abdServers(3), 1), all).states);
  });
});
