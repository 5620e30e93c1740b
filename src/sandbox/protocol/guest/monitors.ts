/* The observers of the page's runs. They are the only thing in the sandbox that the page cannot send again. */
import { lazy } from '../../../kit/protocol/lazy.ts';
import {
  inactiveWatch,
  type MonitorSetup,
  type MonitorWatch,
} from '../../../sim/protocol/monitor.ts';
import type { EventRecord, MessageInFlight } from '../../../sim/run/record.ts';
import { decodeTrusted, encode } from '../codec.ts';
import { withPlainNote } from '../plain-note.ts';
import type { Address } from '../wire.ts';
import { withBudget } from './budget.ts';
import { functionAt } from './calls.ts';
import { objectOf } from './objects.ts';

const watches = new Map<number, MonitorWatch>();

const METHODS = {
  memory: (watch) => watch.memory?.(),
  hears: (watch, record) => watch.hears?.(record),
  uncheckedReason: (watch, eventCount) => watch.uncheckedReason?.(eventCount),
  after: (watch, eventCount) => watch.tally?.after(eventCount),
  findOverdue: (watch, nowMicros) => watch.tally?.findOverdue(nowMicros),
} satisfies Record<string, (watch: MonitorWatch, argument: never) => unknown>;

const ask = (handle: number, question: (watch: MonitorWatch) => unknown): string =>
  withBudget(() => {
    const answer = question(watches.get(handle) as MonitorWatch);
    return answer === null ? 'null' : encode(answer, { replace: withPlainNote });
  });

/** Completes a record with the parts that are decoded when they are first read. */
const completeRecord = (
  record: Partial<EventRecord>,
  objects: readonly object[],
  statesText: string,
  messagesText: string,
): EventRecord => {
  const decoding = { objectOf: (index: number) => objects[index] as object };
  const states = lazy(() => decodeTrusted(statesText, decoding) as EventRecord);
  const messages = lazy(
    () => decodeTrusted(messagesText, decoding) as EventRecord & { message: MessageInFlight },
  );
  const completed = {
    ...record,
    get before() {
      return states().before;
    },
    get after() {
      return states().after;
    },
    get sent() {
      return messages().sent;
    },
  };
  if (record.kind === 'deliver' || record.kind === 'lost')
    Object.defineProperty(completed, 'message', {
      enumerable: true,
      get: () => messages().message,
    });
  return completed as EventRecord;
};

/** The requests that run a protocol's own monitors. */
export const monitorRequests = {
  /** Creates an observer and returns its members, after dropping the observers of runs that are gone. */
  watch(address: Address, handle: number, setup: MonitorSetup, dropped: readonly number[]) {
    for (const each of dropped) watches.delete(each);
    const watch = withBudget(() => functionAt(address)?.(setup as never)) as MonitorWatch;
    if (watch === inactiveWatch) return encode(null);
    watches.set(handle, watch);
    return encode(Object.keys(watch).filter((name) => Reflect.get(watch, name) !== undefined));
  },
  observe: (handle: number, method: keyof typeof METHODS, argument: never) =>
    ask(handle, (watch) => METHODS[method](watch, argument)),
  observeEvent: (
    handle: number,
    record: Partial<EventRecord>,
    ids: readonly number[],
    states: string,
    messages: string,
  ) => ask(handle, (watch) => watch(completeRecord(record, ids.map(objectOf), states, messages))),
};
