/* The page's side of a protocol's own monitors. An observer remembers its run, so it lives in the sandbox until that run is gone. */
import type * as v from 'valibot';
import { type Examination, Tally } from '../../sim/protocol/evidence.ts';
import {
  inactiveWatch,
  type MonitorSetup,
  type MonitorWatch,
  type WatchRun,
} from '../../sim/protocol/monitor.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import { CodeError } from '../errors.ts';
import type { Connection } from './connection.ts';
import { observerSchemas } from './schema/replies.ts';
import type { Address } from './wire.ts';

type Method = keyof typeof observerSchemas;
type Answer<Name extends Method> = v.InferOutput<(typeof observerSchemas)[Name]>;

/** The observer of one run, in the sandbox. Its first error ends it, and with it that run. */
class RemoteObserver {
  failure: CodeError | null = null;
  readonly #connection: Connection;
  readonly #handle: number;
  readonly #subject: string;
  /** The handles of the observers that the sandbox may forget. It does so before it creates another. */
  readonly #dropped: number[];

  constructor(connection: Connection, handle: number, monitorId: string, dropped: number[]) {
    this.#dropped = dropped;
    this.#connection = connection;
    this.#handle = handle;
    this.#subject = `The result of the monitor ${monitorId}`;
  }

  /** Creates the observer and returns its members, or null if it is inactive. */
  start(address: Address, setup: MonitorSetup): Answer<'members'> | undefined {
    const dropped = [...this.#dropped];
    const members = this.#attempt('members', ['watch', address, this.#handle, setup, dropped]);
    // A request that reaches a limit is undone.
    if (this.failure === null) this.#dropped.length = 0;
    return members;
  }

  /** Calls a member. Returns undefined if the observer has failed. */
  ask<Name extends Method>(method: Name, argument?: unknown): Answer<Name> | undefined {
    return this.#attempt(method, ['observe', this.#handle, method, argument]);
  }

  /** Calls a member, and throws if the observer has failed. */
  require<Name extends Method>(method: Name, argument?: unknown): Answer<Name> {
    const answer = this.ask(method, argument);
    if (this.failure !== null) throw this.failure;
    return answer as Answer<Name>;
  }

  /** Gives it an event. Many monitors read only the effects, so the rest is attached. */
  observe({ after, before, sent, ...record }: EventRecord): Answer<'observe'> {
    const { objects } = this.#connection;
    // A start's input has the whole disk, which only the tracer reads.
    const {
      message,
      input: _,
      ...others
    } = record as typeof record & { message?: MessageInFlight; input?: unknown };
    // A message stays one object from its effect to its delivery, as in the command.
    for (const each of [...record.effects, ...sent, message])
      if (each && 'message' in each) objects.adopt(each.message);
    const request = ['observeEvent', this.#handle, others];
    const answer = this.#attempt('observe', request, [
      { before, after },
      { sent, message },
    ]);
    if (this.failure !== null) throw this.failure;
    return answer ?? null;
  }

  #attempt<Name extends Method>(
    method: Name,
    request: readonly unknown[],
    attachments?: readonly unknown[],
  ) {
    if (this.failure !== null) return undefined;
    const schema = observerSchemas[method] as v.GenericSchema<unknown, Answer<Name>>;
    try {
      return this.#connection.read(
        this.#connection.sendToMonitors(request, attachments),
        schema,
        this.#subject,
      );
    } catch (error) {
      if (!(error instanceof CodeError)) throw error;
      this.failure = error;
      // It may be this observer that has filled the memory.
      this.#dropped.push(this.#handle);
      return undefined;
    }
  }
}

class RemoteTally extends Tally {
  readonly #observer: RemoteObserver;

  constructor(observer: RemoteObserver) {
    super({ noun: 'case' }, (nowMicros) => observer.ask('findOverdue', nowMicros) ?? null);
    this.#observer = observer;
  }

  override after(eventCount: number): Examination {
    return this.#observer.ask('after', eventCount) ?? super.after(eventCount);
  }
}

const watchOf = (observer: RemoteObserver, members: readonly string[]): MonitorWatch => {
  const observe = (record: EventRecord) => observer.observe(record);
  const uncheckedReason = (eventCount: number): string | null => {
    const reason = members.includes('uncheckedReason')
      ? observer.ask('uncheckedReason', eventCount)
      : null;
    return observer.failure === null ? (reason ?? null) : 'the code of its monitor has failed';
  };
  const optional = (['memory', 'hears'] as const)
    .filter((name) => members.includes(name))
    .map((name) => [name, (argument: unknown) => observer.require(name, argument)]);
  return Object.assign(observe, {
    uncheckedReason,
    ...Object.fromEntries(optional),
    ...(members.includes('tally') && { tally: new RemoteTally(observer) }),
  });
};

/** Returns a function that turns the address of a monitor's `watch` into the page's own. */
export const createRemoteWatch = (
  connection: Connection,
): ((address: Address, id: string) => WatchRun) => {
  const dropped: number[] = [];
  const registry = new FinalizationRegistry<number>((handle) => dropped.push(handle));
  let count = 0;
  return (address, id) => (setup) => {
    const handle = count++;
    const observer = new RemoteObserver(connection, handle, id, dropped);
    const members = observer.start(address, setup);
    if (members === null) return inactiveWatch;
    registry.register(observer, handle);
    return watchOf(observer, members ?? []);
  };
};
