/* The `node` that a handler gets. It checks arguments inside the sandbox, so that an error has the line of the call. */
import { IDENTITY } from '../step-cache.ts';
import { API, demand, isName } from './api.ts';
import { show } from './console.ts';
import { decode, encode } from './json.ts';
import type { Host, Step } from './step.ts';

/** The server that takes a step. */
export interface Server {
  readonly id: string;
  readonly peers: readonly string[];
  readonly role: string;
  readonly incarnation: number;
}

/* These types describe what a student may pass by mistake, so every member is optional. */
type Message = { readonly type?: unknown } | undefined;
type ClientRequest = { readonly client?: unknown; readonly sequence?: unknown } | undefined;
type Result = { readonly kind?: unknown; readonly swapped?: unknown; readonly value?: unknown };
type Outcome =
  | { readonly kind?: unknown; readonly reason?: unknown; readonly result?: Result }
  | undefined;

const checkOutcome = (outcome: Outcome): object => {
  if (outcome?.kind === 'fail') return API.failed(outcome.reason);
  const result = outcome?.kind === 'ok' ? outcome.result : undefined;
  const kind = result?.kind;
  if (kind === 'swapped')
    return { kind: 'ok', result: { kind, swapped: result?.swapped === true } };
  demand(kind === 'done' || kind === 'value', 'Reply with done, found(value) or failed(reason).');
  return kind === 'done' ? API.done : API.found(result?.value);
};

const checkRequest = (request: ClientRequest): ClientRequest => {
  demand(
    isName(request?.client) && Number.isInteger(request.sequence),
    'Pass the request of the client: event.message.request.',
  );
  return request;
};

const checkMessage = (message: Message): Message => {
  const type = message?.type;
  demand(isName(type), 'A message needs a type, as in { type: "ping" }.');
  if (type === 'request' || type === 'reply')
    throw new Error(
      `The message type "${type}" is reserved for clients. Give your message another type.`,
    );
  return message;
};

const isWait = (value: unknown): boolean => Number.isFinite(value) && (value as number) >= 0;

const isDelay = (delay: unknown): boolean =>
  Array.isArray(delay)
    ? delay.length === 2 && delay.every(isWait) && delay[0] <= delay[1]
    : isWait(delay);

/** The parts that every `node` of a sandbox shares, and the function that makes one. */
export interface NodeFactory {
  readonly methods: object;
  readonly getters: PropertyDescriptorMap;
  readonly createNode: (server: Server, nowMicros: number, state: object) => object;
}

/** Creates the factory. A `node` acts for the server whose step is running. */
export const createNodeFactory = ({ record, emit, tick }: Step, host: Host): NodeFactory => {
  let current: Server;
  let currentMicros: number;
  /** A copy of the server's peers, which the handler may change. It is made when first read. */
  let peers: string[] | undefined;

  const checkServer = (id: string): string => {
    if (id === current.id || current.peers.includes(id)) return id;
    throw new Error(`${show(id, tick)} is not a server. To answer a client, use node.reply.`);
  };
  const checkServers = (ids: Iterable<string>): string[] => {
    demand(typeof ids !== 'string', 'Pass a list of servers, such as ["n1"].');
    return [...ids].map(checkServer);
  };
  const drawRandom = (): number => {
    record.isRepeatable = false;
    return host.random();
  };
  /** Returns the server, and records that the step's result depends on which server it is. */
  const readIdentity = (): Server => {
    if (peers === undefined) {
      peers = current.peers.slice();
      record.reads.push(IDENTITY);
    }
    return current;
  };

  const methods = {
    send(to: string, message: Message) {
      emit('send', checkServer(to), checkMessage(message));
    },
    sendAll(to: Iterable<string>, message: Message) {
      emit('sendAll', checkServers(to), checkMessage(message));
    },
    broadcast(message: Message) {
      emit('broadcast', checkMessage(message));
    },
    setTimer(name: unknown, delay: unknown) {
      demand(isName(name), 'A timer needs a name, as in node.setTimer("tick", ms(100)).');
      demand(
        isDelay(delay),
        'A timer needs a delay, such as ms(100), or a range, such as [ms(150), ms(300)].',
      );
      emit('setTimer', name, delay);
    },
    cancelTimer(name: unknown) {
      emit('cancelTimer', String(name));
    },
    reply(request: ClientRequest, outcome: Outcome) {
      emit('reply', checkRequest(request), checkOutcome(outcome));
    },
    redirect(request: ClientRequest, to: Iterable<string>) {
      emit('redirect', checkRequest(request), checkServers(to));
    },
    become(this: Pick<Server, 'role'>, role: string) {
      if (role !== this.role) {
        if (record.targets === null)
          throw new Error('A function in enter cannot call become. Change the state in a handler.');
        if (!Object.hasOwn(record.targets, role))
          throw new Error(
            `This handler does not list ${role} among its next states. Write it as [handler, { ${role}: '' }].`,
          );
      }
      emit('become', String(role));
    },
    note(text: unknown) {
      emit('note', String(text));
    },
    call(name: unknown, ...args: unknown[]) {
      record.isRepeatable = false;
      const json = host.call(String(name), encode(args));
      if (json === undefined) throw new Error('Only the server of a lab file can use node.call.');
      return decode(json);
    },
    random() {
      return drawRandom();
    },
    pick(items: readonly unknown[]) {
      demand(items.length > 0, 'node.pick needs at least one item.');
      return items[drawRandom() % items.length];
    },
  };

  const getters = Object.freeze({
    id: { enumerable: true, get: () => readIdentity().id },
    peers: { enumerable: true, get: () => readIdentity() && peers },
    now: {
      enumerable: true,
      get: () => {
        record.isRepeatable = false;
        return currentMicros;
      },
    },
    incarnation: { enumerable: true, get: () => readIdentity().incarnation },
  });

  return {
    methods,
    getters,
    createNode: (server, nowMicros, state) => {
      current = server;
      currentMicros = nowMicros;
      peers = undefined;
      const node: { role: string; state: object } = Object.create(methods, getters);
      node.role = server.role;
      node.state = state;
      return Object.freeze(node);
    },
  };
};
