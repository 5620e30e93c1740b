import { describe, expect, it } from 'vitest';
import { causalPast } from '../../../session/history/causality.ts';
import { RunHistory } from '../../../session/history/run-history.ts';
import {
  createEventRecord,
  createInterventionRecord,
  createTestMessage,
  feedEvents,
  minimalTestProtocol,
} from '../../../session/testing/records.ts';
import type { CausalHighlight } from '../../../session/view/causal-highlight.ts';
import { ListedRecords } from '../../../sim/testing/listed-records.ts';
import { highlightMarks } from './highlight-marks.ts';

const ping = createTestMessage('n1', 'n2', 1, 10_000, { cause: 1 });
const all = [
  createInterventionRecord(0, 5_000, { kind: 'fireTimer', node: 'n1', timer: 'election' }),
  createEventRecord('timer', 1, {
    atMicros: 10_000,
    node: 'n1',
    cause: 0,
    timer: 'election',
    byHand: true,
    sent: [ping],
  }),
  createEventRecord('deliver', 2, { atMicros: 20_000, node: 'n2', cause: 1, message: ping }),
];
const records = new ListedRecords(all);
const causes = { length: all.length, causeOf: (index: number) => all[index]?.cause ?? -1 };
const run = {
  records,
  events: { ...causes, atMicrosOf: (index: number) => all[index]?.atMicros },
};
const highlight: CausalHighlight = { event: 2, direction: 'past', events: causalPast(causes, 2) };
const history = new RunHistory(minimalTestProtocol);
feedEvents(history, records);
const xOf = (micros: number) => micros / 1_000;
const yOf = (node: string) => (node === 'n1' ? 10 : node === 'n2' ? 30 : null);

describe('highlight marks', () => {
  it('connect events by message lines and lifelines', () => {
    const marks = highlightMarks(highlight, run, history, xOf, yOf, 100);
    expect(marks.map(({ event, x, y, way }) => ({ event, x, y, way }))).toEqual([
      { event: 0, x: 5, y: 10, way: null },
      { event: 1, x: 10, y: 10, way: { x1: 5, y1: 10, x2: 10, y2: 10 } },
      { event: 2, x: 20, y: 30, way: { x1: 10, y1: 10, x2: 20, y2: 30 } },
    ]);
  });

  it('omit events outside the sheet, and nodes without a lane', () => {
    const beside = highlightMarks(highlight, run, history, (micros) => micros / 1_000 - 50, yOf, 9);
    expect(beside).toEqual([]);
    const laneless = highlightMarks(highlight, run, history, xOf, () => null, 100);
    expect(laneless).toEqual([]);
  });

  it('do not load the records of events outside the sheet', () => {
    const asked: number[] = [];
    const counting = {
      ...run,
      records: {
        at: (index: number) => {
          asked.push(index);
          return records.at(index);
        },
      },
    };
    highlightMarks(highlight, counting, history, (micros) => (micros - 15_000) / 1_000, yOf, 100);
    expect([...new Set(asked)].sort()).toEqual([1, 2]);
  });

  it('are limited to those nearest the selected event if there are too many', () => {
    const many = Array.from({ length: 3_000 }, (_, index) =>
      createEventRecord('timer', index, {
        atMicros: index * 10,
        node: 'n1',
        cause: index - 1,
        timer: 'tick',
        byHand: false,
      }),
    );
    const long = {
      records: new ListedRecords(many),
      events: {
        atMicrosOf: (index: number) => many[index]?.atMicros,
        causeOf: (index: number) => index - 1,
      },
    };
    const events = new Set(many.keys());
    const past = highlightMarks(
      { event: 2_999, direction: 'past', events },
      long,
      history,
      xOf,
      yOf,
      100,
    );
    const future = highlightMarks(
      { event: 0, direction: 'future', events },
      long,
      history,
      xOf,
      yOf,
      100,
    );
    expect(past.at(-1)?.event).toBe(2_999);
    expect(future[0]?.event).toBe(0);
    expect(past.length).toBe(2_000);
  });
});
