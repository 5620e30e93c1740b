import { expect, it } from 'vitest';
import { findPhaseOccurrences } from './occurrences.ts';

/** Returns the servers that get a stop when n2 and n3 book one round trip apart, with an event of n1 between. */
const bookings = (between) => {
  const records = [
    { index: 0, atMicros: 10, node: 'n2', kind: 'deliver', cause: -1 },
    { index: 1, atMicros: 19, node: 'n1', ...between },
    { index: 2, atMicros: 28, node: 'n3', kind: 'deliver', cause: 1 },
  ];
  const notes = [records[0], records[2]].map((record) => ({
    ...record,
    id: 'book',
    operation: null,
    record,
  }));
  const lookahead = {
    records,
    notes,
    fromEvent: 0,
    fromMicros: 0,
    untilMicros: 1_000,
    log: { delayMicros: 10, outcomes: [] },
  };
  return findPhaseOccurrences(
    { stops: { book: { text: () => '' } } },
    lookahead,
    0,
  ).occurrences.map(({ last }) => last.node);
};

it('gives a stop to a step that the previous one caused', () => {
  expect(bookings({ kind: 'deliver', cause: 0 })).toEqual(['n2', 'n3']);
});

it('gives none to a step that merely trails the previous one', () => {
  expect(bookings({ kind: 'deliver', cause: -1 })).toEqual(['n2']);
});
