/* The page's side of a protocol's own monitors. An observer remembers its run, so it lives in the sandbox until that run is gone. */
import type * as v from 'valibot';
import { type Examination, Tally } from '../../sim/protocol/evidence.ts';
import { inactiveWatch, type WatchRun } from '../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { encode } from './codec.ts';
import type { Connection } from './connection.ts';
import { observerSchemas } from './schema/replies.ts';
import type { Address } from './wire.ts';

type Method = keyof typeof observerSchemas;
type Ask = <Name extends Method>(
  method: Name,
  argument?: unknown,
) => v.InferOutput<(typeof observerSchemas)[Name]>;

class RemoteTally extends Tally {
  readonly #ask: Ask;

  constructor(ask: Ask) {
    super({ noun: 'case' }, (nowMicros) => ask('findOverdue', nowMicros));
    this.#ask = ask;
  }

  override after(eventCount: number): Examination {
    return this.#ask('after', eventCount);
  }
}

/** Returns a function that turns the address of a monitor's `watch` into the page's own. */
export const createRemoteWatch = (
  connection: Connection,
): ((address: Address, id: string) => WatchRun) => {
  const dropped: number[] = [];
  const registry = new FinalizationRegistry<number>((handle) => dropped.push(handle));
  let count = 0;
  return (address, id) => (setup) => {
    const handle = count++;
    const subject = `The result of the monitor ${id}`;
    const reply = connection.send(['watch', address, handle, setup, dropped.splice(0)]);
    const members = connection.read(reply, observerSchemas.members, subject);
    if (members === null) return inactiveWatch;
    const ask: Ask = (method, argument) =>
      connection.read(
        connection.send(['observe', handle, method, argument]),
        observerSchemas[method] as v.GenericSchema<unknown, never>,
        subject,
      );
    registry.register(ask, handle);
    const optional = (['memory', 'hears', 'uncheckedReason'] as const)
      .filter((name) => members.includes(name))
      .map((name) => [name, (argument: unknown) => ask(name, argument)]);
    // One text for both states keeps the fields that they share identical.
    const observe = ({ after, before, ...record }: EventRecord) =>
      ask('observe', { ...record, states: encode([before, after]) });
    return Object.assign(observe, {
      ...Object.fromEntries(optional),
      ...(members.includes('tally') && { tally: new RemoteTally(ask) }),
    });
  };
};
