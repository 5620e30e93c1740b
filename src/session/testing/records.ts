import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { inFlight, plainDescription, plainEvent } from '../../sim/testing/records.ts';
import type { DerivedEventIndex } from '../history/run-reader.ts';

/** A record of one event, for tests. */
export const createEventRecord = <Kind extends EventRecord['kind']>(
  kind: Kind,
  index: number,
  about: Omit<Extract<EventRecord, { kind: Kind }>, 'kind' | 'index' | keyof typeof plainEvent> &
    Partial<EventRecord>,
): EventRecord => ({ ...plainEvent, ...about, kind, index }) as EventRecord; // the parts of just this kind of record

/** A record of an intervention, for tests. */
export const createInterventionRecord = (
  index: number,
  atMicros: number,
  intervention: Intervention,
  destroyed: readonly MessageInFlight[] = [],
): EventRecord =>
  createEventRecord('intervention', index, {
    atMicros,
    node: 'node' in intervention ? intervention.node : null,
    entry: { atMicros, intervention },
    destroyed,
  });

/** A message with a latency of ten milliseconds, for tests. */
export const createTestMessage = (
  from: string,
  to: string,
  sequence: number,
  sentAtMicros: number,
  more: Partial<MessageInFlight> = {},
): MessageInFlight => inFlight({ from, to, sequence, sentAtMicros, ...more });

/** The parts of a protocol that the panels' logic uses; its context is `{ epoch, leads }`. */
export const minimalTestProtocol = {
  narrate: () => null,
  describeMessage: ({ type }) => ({ family: 'data', label: type, epoch: 1, cells: [] }),
  describeNode: ({ context }) => ({
    ...plainDescription,
    ...(context as { readonly epoch: number; readonly leads: boolean }), // as the tests' states hold it
  }),
} satisfies Pick<Protocol, 'narrate' | 'describeMessage' | 'describeNode'>;

/** Feeds events to an index, for tests. */
export const feedEvents = (eventIndex: DerivedEventIndex, records: Iterable<EventRecord>): void => {
  for (const record of records) eventIndex.take(record);
};
