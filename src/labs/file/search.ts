import { FAULT_KINDS, type Variety } from '../../hunt/bounds.ts';
import { unknownName } from '../../story/names.ts';
import type { LabSearch } from '../lab.ts';
import { type LabFileBlock, refuseLine } from './blocks.ts';
import { MAX_SERVERS, readCount, readDuration, readPoints } from './values.ts';

const MAX_RUNS = 100_000;
const MAX_ORDERS = 10_000;

type Setting = (line: number, value: string) => Partial<LabSearch>;

const oneOf = <Word extends string>(
  line: number,
  noun: string,
  text: string,
  words: readonly Word[],
): Word => words.find((word) => word === text) ?? refuseLine(line, unknownName(noun, text, words));

const isOn = (line: number, text: string): boolean =>
  oneOf(line, 'value', text || 'on', ['on', 'off']) === 'on';

const varying = (variety: Variety): Partial<LabSearch> => ({ bounds: { variety } });

const SETTINGS: Readonly<Record<string, Setting>> = {
  runs: (line, value) => ({ runs: readCount(line, 'runs', value, 1, MAX_RUNS) }),
  orders: (line, value) => ({ orders: readCount(line, 'orders', value, 0, MAX_ORDERS) }),
  'long-outages': (line, value) => ({ hasLongOutages: isOn(line, value) }),
  points: (line, value) => ({ points: readPoints(line, value) }),
  seed: (line, value) => ({ seed: readCount(line, 'seed', value, 0) }),
  story: (_, story) => ({ story }),
  ends: (line, value) => ({ bounds: { untilMicros: readDuration(line, value) } }),
  recovery: (line, value) => ({ bounds: { recoveryMicros: readDuration(line, value) } }),
  actions: (line, value) => ({
    bounds: { interventions: readCount(line, 'actions', value, 1, 1_000) },
  }),
  faults: (line, value) => ({
    bounds: {
      faults: value.split(/[\s,]+/).map((name) => oneOf(line, 'fault', name, FAULT_KINDS)),
    },
  }),
  nodes: (line, value) =>
    varying({
      nodes: value.split(/[\s,]+/).map((size) => readCount(line, 'nodes', size, 1, MAX_SERVERS)),
    }),
  'warm-up': (line, value) =>
    varying({ warmUpOperations: readCount(line, 'warm-up', value, 1, 1_000) }),
  outage: (line, value) => varying({ outageMicros: readDuration(line, value) }),
  'late-copies': (line, value) => varying({ lateCopies: isOn(line, value) }),
  'repeated-leadership': (line, value) => varying({ repeatedLeadership: isOn(line, value) }),
  'permanent-crashes': (line, value) =>
    varying({ permanentCrashes: oneOf(line, 'value', value, ['minority', 'any']) }),
  deadline: (line, value) => varying({ deadlineMicros: readDuration(line, value) }),
  'ends-when': (line, value) =>
    varying({ endsWhen: oneOf(line, 'value', value, ['answered', 'elected']) }),
};

/**
 * Applies a `search` block, which has one setting on each line, to the default settings.
 * @throws LabError
 */
export const readSearch = (block: LabFileBlock | undefined, defaults: LabSearch): LabSearch => {
  if (block === undefined) return defaults;
  if (block.options !== '')
    refuseLine(block.line, 'Put each setting of the search on its own line inside the block.');
  let search = defaults;
  for (const [index, row] of block.text.split('\n').entries()) {
    const line = block.line + index + 1;
    const text = row
      .replace(/\/\/.*/, '')
      .trim()
      .toLowerCase();
    if (text === '') continue;
    const [, name = '', value = ''] = /^([^\s:=]*)[\s:=]*(.*)$/.exec(text) ?? [];
    const setting =
      Object.entries(SETTINGS).find(([each]) => each === name)?.[1] ??
      refuseLine(line, unknownName('search setting', name, Object.keys(SETTINGS)));
    const change = setting(line, value);
    const variety = change.bounds?.variety && {
      ...search.bounds?.variety,
      ...change.bounds.variety,
    };
    const bounds = { ...search.bounds, ...change.bounds, ...(variety && { variety }) };
    search = { ...search, ...change, bounds };
  }
  const needed = [
    ...(search.orders ? (['loss', 'delay', 'timer'] as const) : []),
    ...(search.hasLongOutages ? (['cut'] as const) : []),
  ].filter((kind) => search.bounds?.faults?.includes(kind) === false);
  if (needed.length > 0)
    refuseLine(
      block.line,
      `Add ${needed.join(' ')} to the faults, or search without orders and long-outages.`,
    );
  return search;
};
