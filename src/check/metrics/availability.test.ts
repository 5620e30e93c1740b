import { expect, it } from 'vitest';
import type { Operation } from '../../sim/clients/operation.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { ServiceLog } from './availability.ts';
import { type ServiceEvent, serviceEventsIn } from './service-events.ts';

const unavailability = (
  events: Iterable<ServiceEvent>,
  untilMicros: number,
  counts?: (operation: Operation) => boolean,
) => {
  const log = new ServiceLog(counts);
  for (const event of events) log.observe(event);
  return log.until(untilMicros);
};

const base = { cause: -1, operation: null, before: null, after: null, sent: [], node: 'c1' };

const invoke = (index: number, atMicros: number, operation: Operation): EventRecord => ({
  ...base,
  kind: 'operation',
  index,
  atMicros,
  effects: [{ kind: 'invoke', request: { client: 'c1', sequence: index }, operation }],
});

const complete = (
  index: number,
  atMicros: number,
  outcome: 'ok' | 'fail' | 'unknown',
): EventRecord => ({
  ...base,
  kind: 'operation',
  index,
  atMicros,
  effects: [
    {
      kind: 'complete',
      request: { client: 'c1', sequence: index },
      outcome,
      result: null,
      reason: null,
      answeredBy: null,
    },
  ],
});

const put: Operation = { kind: 'put', key: 'x', value: '1' };
const get: Operation = { kind: 'get', key: 'x' };
const isRead = ({ kind }: Operation): boolean => kind === 'get';

it('measures reads and writes separately: a successful read does not end a write outage', () => {
  const records = [
    invoke(0, 0, put),
    complete(1, 100, 'unknown'),
    invoke(2, 100, get),
    complete(3, 150, 'ok'),
    invoke(4, 150, put),
    complete(5, 200, 'ok'),
  ];
  const microsOf = (counts?: (operation: Operation) => boolean) =>
    unavailability(serviceEventsIn(records), 1_000, counts).clients[0]?.micros;
  expect(microsOf(isRead)).toBe(0);
  expect(microsOf((operation) => !isRead(operation))).toBe(150);
  expect(microsOf()).toBe(150);
});

it('waiting counts after a failed attempt, and overlapping waits are combined', () => {
  const at = (atMicros: number, node: string) => ({ index: 0, atMicros, node });
  const asked = (micros: number, node: string) => ({
    ...at(micros, node),
    kind: 'invoked' as const,
    operation: put,
  });
  const events = [
    asked(0, 'c1'),
    { ...at(20, 'c1'), kind: 'letDown' as const },
    asked(50, 'c2'),
    { ...at(60, 'c2'), kind: 'letDown' as const },
    { ...at(100, 'c1'), kind: 'served' as const },
    asked(100, 'c3'),
    { ...at(200, 'c2'), kind: 'served' as const },
  ];
  const { allMicros, clients, someMicros } = unavailability(events, 300);
  expect(clients.map(({ micros }) => micros)).toEqual([100, 150, 0]);
  expect([someMicros, allMicros]).toEqual([200, 0]);
  const two = events.filter(({ node }) => node !== 'c3');
  expect(unavailability(two, 300).allMicros).toBe(50);
});

it('events that do not concern service are left out', () => {
  const timer = (index: number, name: string): EventRecord => ({
    ...base,
    kind: 'timer',
    index,
    atMicros: 50,
    timer: name,
    byHand: false,
    effects: [],
  });
  expect(
    serviceEventsIn([timer(0, 'requestTimeout'), timer(1, 'electionTimeout'), invoke(2, 0, put)]),
  ).toMatchObject([
    { index: 0, kind: 'letDown' },
    { index: 2, kind: 'invoked', operation: put },
  ]);
});

it.each([
  ['insufficient funds', 0],
  ['no quorum', 65],
])('counts a refusal for %s as %i µs without service', (reason, micros) => {
  const refusal = complete(1, 65, 'fail');
  const records = [invoke(0, 0, put), { ...refusal, effects: [{ ...refusal.effects[0], reason }] }];
  expect(unavailability(serviceEventsIn(records, ['insufficient funds']), 100).someMicros).toBe(
    micros,
  );
});
