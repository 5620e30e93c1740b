/** The types of the module `quorate` in a lab. `sandbox/lab/guest` implements them. */
export const DECLARATIONS = `
declare module 'quorate' {
  /** Identifies a client's request. A retry has the same client and sequence number. */
  export interface RequestId { readonly client: string; readonly sequence: number }

  /** What a client asks for. Test its kind before reading a member other than key. */
  export type Operation =
    | { readonly kind: 'get' | 'delete'; readonly key: string }
    | { readonly kind: 'put' | 'append' | 'insert' | 'remove'; readonly key: string; readonly value: string }
    | { readonly kind: 'cas'; readonly key: string; readonly expected: string | null; readonly value: string }
    | { readonly kind: 'add'; readonly key: string; readonly amount: number }
    | { readonly kind: 'insertAt'; readonly key: string; readonly index: number; readonly value: string }
    | { readonly kind: 'deleteAt'; readonly key: string; readonly index: number }
    | { readonly kind: 'getAll'; readonly key: never; readonly keys: readonly string[] }
    | { readonly kind: 'sample'; readonly key: string; readonly source: 'random' | 'now' }
    | { readonly kind: 'transaction'; readonly key: never; readonly writes: readonly { readonly key: string; readonly value: string }[] }
    | { readonly kind: 'propose'; readonly key: never; readonly value: string }
    | { readonly kind: \`\${string}()\`; readonly key: never }
    | { readonly kind: \`\${string}(key)\`; readonly key: string }
    | { readonly kind: \`\${string}(value)\`; readonly key: never; readonly value: string }
    | { readonly kind: \`\${string}(key+value)\`; readonly key: string; readonly value: string };

  /** The message that a client sends. */
  export interface ClientRequest { readonly type: 'request'; readonly request: RequestId; readonly operation: Operation }

  /** The answer to a client: done, found(value) or failed(reason). */
  export type Outcome =
    | { readonly kind: 'fail'; readonly reason: string }
    | { readonly kind: 'ok'; readonly result:
        | { readonly kind: 'done' }
        | { readonly kind: 'value'; readonly value: string | null }
        | { readonly kind: 'swapped'; readonly swapped: boolean } };

  /** A protocol's types: its state, its messages and, optionally, the names of its roles and timers. */
  export interface Types { state: object; message: { type: string }; role?: string; timer?: string }
  export type WithDefaults<T extends Types> = T;
  type Role<T> = T extends { role: infer Name extends string } ? Name : string;
  type Timer<T> = T extends { timer: infer Name extends string } ? Name : string;

  /** A server, as its handlers see it. */
  export interface NodeContext<T extends Types> {
    /** The server's variables. Change them in place. */
    readonly state: T['state'];
    /** This server's name, such as n1. */
    readonly id: string;
    /** The other servers. */
    readonly peers: readonly string[];
    /** The current state of the state chart. */
    readonly role: Role<T>;
    /** The local clock, in microseconds. */
    readonly now: number;
    /** The number of times this server has restarted. */
    readonly incarnation: number;
    /** Sends a message to one server. It can be lost, delayed or duplicated. */
    send(to: string, message: T['message']): void;
    /** Sends a message to each of these servers. */
    sendAll(to: Iterable<string>, message: T['message']): void;
    /** Sends a message to all the other servers. */
    broadcast(message: T['message']): void;
    /** Starts or restarts a timer, which fires once. The delay is ms(100), or a range to draw from. */
    setTimer(name: Timer<T>, delay: number | readonly [least: number, most: number]): void;
    /** Stops a timer. */
    cancelTimer(name: Timer<T>): void;
    /** Answers a client. */
    reply(request: RequestId, outcome: Outcome): void;
    /** Tells a client to try one of these servers, or any other if the list is empty. */
    redirect(request: RequestId, to: Iterable<string>): void;
    /** Moves to another state after this handler. Declare it as [handler, { leader: 'wins' }]. */
    become(role: Role<T>): void;
    /** Narrates this step on the stage. */
    note(text: string): void;
    /** Returns a seeded random integer from 0 to 2^32 - 1. In start, every server draws the same values. */
    random(): number;
    /** Returns one of the items, at random. */
    pick<Item>(items: readonly Item[]): Item;
  }

  type Entry<T extends Types, Event> =
    | ((node: NodeContext<T>, event: Event) => void)
    | readonly [(node: NodeContext<T>, event: Event) => void, { readonly [Next in Role<T>]?: string }];
  type Delivery<Message> = { readonly from: string; readonly message: Message };

  /** Handlers by message type, timer name or "request". */
  export type Handlers<T extends Types> =
    & { readonly [Message in T['message'] | ClientRequest as Message['type']]?: Entry<T, Delivery<Message>> }
    & { readonly [Name in Timer<T>]?: Entry<T, any> };

  /** One server, as an invariant sees it. A crashed server has its last state. */
  export interface NodeSnapshot<State> { readonly id: string; readonly state: State; readonly up: boolean }

  /** A log entry, a key or a variable in a server's row on the stage. */
  export type Place = { kind: 'index'; index: number } | { kind: 'key'; key: string } | { kind: 'slot'; name: string };
  /** A server, a client, or a place at a server. */
  export interface EvidencePlace { readonly node: string; readonly place?: Place }

  /** A safety property over the states of all servers. */
  export interface Invariant<State> {
    readonly name: string;
    readonly holds: (nodes: readonly NodeSnapshot<State>[]) => boolean;
    /** Returns a sentence that explains a violation. */
    readonly explain?: (nodes: readonly NodeSnapshot<State>[]) => string;
    /** Names the harm on the stage in two to six plain words. */
    readonly label?: string | ((nodes: readonly NodeSnapshot<State>[]) => string);
    /** Returns what the label points at. */
    readonly at?: (nodes: readonly NodeSnapshot<State>[]) => readonly EvidencePlace[];
    readonly title?: string;
    readonly claim?: string;
  }

  type Field<T extends Types> = keyof T['state'] & string;

  export interface Definition<T extends Types> {
    readonly id?: string;
    readonly title?: string;
    readonly summary?: string;
    /** Returns a server's variables. After a restart, the durable ones are then read from disk. */
    readonly initialState: (self: { id: string; index: number; peers: readonly string[]; incarnation: number }) => T['state'];
    /** The fields that survive a crash. */
    readonly durable?: readonly Field<T>[];
    /** The first state. By default, the first in states. */
    readonly initial?: Role<T>;
    /** Runs on every start and restart. Like a handler, it lists its next states if it calls become. */
    readonly start?: Entry<T, never>;
    /** Runs on entering a state. */
    readonly enter?: { readonly [Name in Role<T>]?: (node: NodeContext<T>) => void };
    /** The handlers of each state. Other events are ignored. */
    readonly states?: { readonly [Name in Role<T>]: Handlers<T> };
    /** Handlers for all states. */
    readonly inEveryState?: Handlers<T>;
    /** Ready-made operations and checks. */
    readonly specification?: 'register' | 'set' | 'counter' | 'log' | 'lock';
    readonly invariants?: readonly Invariant<T['state'] & { readonly role: Role<T> }>[];
    /** Scenarios in the story language. */
    readonly stories?: string;
    readonly clients?: { readonly operations?: readonly Operation['kind'][] };
    /** The fields that replicas should agree on. */
    readonly replicas?: { readonly fields?: readonly Field<T>[] };
    readonly presentation?: {
      readonly fields?: { readonly term?: Field<T>; readonly log?: Field<T>; readonly commitIndex?: Field<T> };
      readonly epochName?: string;
      readonly ringTimer?: Timer<T>;
    };
  }

  /** Defines the servers. Export the result as the default. */
  export function defineProtocol<T extends Types = { state: any; message: any }>(definition: NoInfer<Definition<T>>): Definition<T>;
  /** Declares a predicate that must hold after every event. */
  export function invariant<State = any>(
    name: string,
    holds: Invariant<State>['holds'],
    details?: Omit<Invariant<State>, 'name' | 'holds'>,
  ): Invariant<State>;
  /** For a monitor in a lab file's judge: a violation with a label for the stage. */
  export function violation(nodes: readonly string[], sentence: string, label?: string, evidence?: Place | readonly EvidencePlace[]): object;
  /** Converts milliseconds to the microseconds that timers take. */
  export function ms(count: number): number;
  /** Converts seconds to the microseconds that timers take. */
  export function seconds(count: number): number;
  /** Returns the size of the smallest majority of this many servers. */
  export function majorityOf(count: number): number;
  /** Returns a request's name, such as c1#3. */
  export function operationIdOf(request: RequestId): string;
  /** The reply to a write that has taken effect. */
  export const done: Outcome;
  /** The reply to a read. Pass nothing, or null, if there is no value. */
  export function found(value?: string | number | null): Outcome;
  /** The reply to a request that has not taken effect and never will. */
  export function failed(reason: string): Outcome;
}
`;

/** The types of the globals that a sandbox adds to the language. */
export const GLOBAL_DECLARATIONS = `
/** Prints beside the stage. */
declare const console: Record<'log' | 'info' | 'warn' | 'error' | 'debug' | 'table' | 'dir', (...values: unknown[]) => void>;
/** Returns a deep copy. */
declare function structuredClone<Value>(value: Value): Value;
`;
