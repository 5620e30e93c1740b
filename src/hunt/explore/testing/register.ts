import type { Space } from '../search.ts';
import { valueNames } from '../value-names.ts';
import { spaceOfValues } from './values.ts';

/** A request, a reply or a message between servers. `id` identifies a client's request. */
export type RegisterMessage<Inner extends object> =
  | { readonly type: 'put'; readonly id: number; readonly value: string }
  | { readonly type: 'get'; readonly id: number }
  | { readonly type: 'putOk'; readonly id: number }
  | { readonly type: 'getOk'; readonly id: number; readonly value: string }
  | Inner;

/** The servers of a register. Clients are numbered after them. */
export interface Servers<State, Inner extends object> {
  readonly count: number;
  readonly first: (server: number) => State;
  /** Handles a message at a server. Returns null if it is ignored. */
  readonly take: (
    server: number,
    state: State,
    from: number,
    message: RegisterMessage<Inner>,
    send: (to: number, message: RegisterMessage<Inner>) => void,
  ) => State | null;
}

interface Client {
  readonly awaits: number | null;
  readonly asked: number;
}

interface Envelope<Inner extends object> {
  readonly from: number;
  readonly to: number;
  readonly message: RegisterMessage<Inner>;
}

/**
 * One client's history. `after` counts each other client's operations completed before the
 * invocation.
 */
interface Thread {
  readonly ended: readonly unknown[];
  readonly open: { readonly after: readonly number[]; readonly what: string } | null;
}

interface System<State, Inner extends object> {
  readonly servers: readonly State[];
  readonly clients: readonly Client[];
  /** A multiset, sorted by text. */
  readonly messages: readonly Envelope<Inner>[];
  /** The linearizability checker's history is part of the state. */
  readonly history: readonly Thread[];
}

/**
 * The register test model of stateright's examples (src/actor/{model,register}.rs). Each client
 * writes a letter at one server and, after the reply, reads at the next. Messages arrive at most
 * once, in any order.
 */
export const registerOf = <State, Inner extends object>(
  { count, first, take }: Servers<State, Inner>,
  clients: number,
): Space => {
  const invoke = (history: readonly Thread[], client: number, what: string): readonly Thread[] => {
    const after = history.map(({ ended }, other) => (other === client ? 0 : ended.length));
    return history.map((thread, place) =>
      place === client ? { ...thread, open: { after, what } } : thread,
    );
  };
  const complete = (history: readonly Thread[], client: number, result: string) =>
    history.map((thread, place) =>
      place === client ? { ended: [...thread.ended, [thread.open, result]], open: null } : thread,
    );
  const nameOf = valueNames();
  const inOrder = (messages: readonly Envelope<Inner>[]) =>
    messages.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));

  const places = Array.from({ length: clients }, (_, client) => client);
  const start: System<State, Inner> = {
    servers: Array.from({ length: count }, (_, server) => first(server)),
    clients: places.map((client) => ({ awaits: count + client, asked: 1 })),
    messages: places.map((client) => {
      const id = count + client;
      return { from: id, to: id % count, message: { type: 'put', id, value: 'ABC'[client] ?? '' } };
    }),
    history: places.reduce<readonly Thread[]>(
      (history, client) => invoke(history, client, `put ${'ABC'[client]}`),
      places.map(() => ({ ended: [], open: null })),
    ),
  };

  /** Delivers a message to a client, after it was removed from the network. */
  const answer = (
    system: System<State, Inner>,
    { to, message }: Envelope<Inner>,
  ): System<State, Inner> | null => {
    const place = to - count;
    const client = system.clients[place];
    if (client === undefined || !('id' in message) || message.id !== client.awaits) return null;
    const asked = client.asked + 1;
    const becomes = (awaits: number | null) => system.clients.with(place, { awaits, asked });
    if (message.type === 'getOk') {
      const history = complete(system.history, place, message.value);
      return { ...system, clients: becomes(null), history };
    }
    const id = asked * to;
    const get = {
      from: to,
      to: (to + client.asked) % count,
      message: { type: 'get', id } as const,
    };
    return {
      ...system,
      clients: becomes(id),
      messages: inOrder([...system.messages, get]),
      history: invoke(complete(system.history, place, 'ok'), place, 'get'),
    };
  };

  return spaceOfValues(start, (system) =>
    system.messages.flatMap((envelope, place) => {
      const messages = system.messages.toSpliced(place, 1);
      const { from, message, to } = envelope;
      if (to >= count) return answer({ ...system, messages }, envelope) ?? [];
      const sent: Envelope<Inner>[] = [];
      const state = take(to, system.servers[to] as State, from, message, (receiver, inner) => {
        sent.push({ from: to, to: receiver, message: inner });
      });
      if (state === null) return [];
      const servers = system.servers.with(to, state);
      return { ...system, servers, messages: inOrder([...messages, ...sent]) };
    }),
  );
};
