import { expect, it } from 'vitest';
import { ListedRecords } from '../../sim/testing/listed-records.ts';
import { createEventRecord } from '../testing/records.ts';
import { NarratedEventCache } from './moment-records.ts';

const timer = (index: number) =>
  createEventRecord('timer', index, { timer: 'tick', byHand: false });

/** Records that count their look-ups. */
class Counted extends ListedRecords {
  asked = 0;
  override at(index: number) {
    this.asked += 1;
    return super.at(index);
  }
}

it('serves cached records and recomputes the others', () => {
  const all = new Counted([timer(0), timer(1), timer(2), timer(3)]);
  const kept = new NarratedEventCache();
  kept.keep(timer(1), 'key');
  kept.keep(timer(2), null);
  const records = kept.of(all);
  expect([...records.between(1, 3)].map(({ index }) => index)).toEqual([1, 2]);
  expect(all.asked).toBe(0);
  expect(records.at(3)?.index).toBe(3);
  expect(all.asked).toBe(1);
  expect(records.at(4)).toBeUndefined();
});

it('evicts the oldest records first and keeps key events longest', () => {
  const kept = new NarratedEventCache();
  kept.keep(timer(0), 'key');
  for (let index = 1; index <= 20_000; index++) kept.keep(timer(index), null);
  const cached = kept.of(new ListedRecords([]));
  expect(kept.sentenceOf(0)).toBe('key');
  expect(cached.at(1)).toBeUndefined();
  expect(cached.at(20_000)?.index).toBe(20_000);
});

it('a change in the past discards later records', () => {
  const kept = new NarratedEventCache();
  for (let index = 0; index < 10; index++) kept.keep(timer(index), 'key');
  kept.truncate(4);
  expect([3, 4, 5, 9].map((index) => kept.has(index))).toEqual([true, false, false, false]);
  expect(kept.of(new ListedRecords([])).at(4)).toBeUndefined();
});
