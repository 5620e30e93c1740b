import { isSameValue } from '../sim/data/same-value.ts';
import type { MicrosRange } from '../sim/data/time.ts';
import { isText } from '../sim/data/type-guards.ts';
import type { Regions } from '../sim/scenario/scenario.ts';
import { isNodeNext, readNodes } from './node-names.ts';
import { printRange, readRange } from './time-text.ts';
import { type Reader, StorySyntaxError } from './tokens.ts';

const DEFAULT_WITHIN_MICROS: MicrosRange = [1_000, 2_000];
const DEFAULT_BETWEEN_MICROS: MicrosRange = [40_000, 50_000];
const EXAMPLE = 'regions such as "east n1 n2 | west n3 within 1 ms between 40 ms"';

const isListOf = <Item>(
  value: unknown,
  isItem: (item: unknown) => item is Item,
): value is readonly Item[] => Array.isArray(value) && value.every(isItem);

const isRange = (value: unknown): value is MicrosRange =>
  Array.isArray(value) && value.length === 2 && value.every(Number.isSafeInteger);

const isRegion = (value: unknown): value is Regions['names'][number] =>
  typeof value === 'object' &&
  value !== null &&
  'name' in value &&
  isText(value.name) &&
  'nodes' in value &&
  isListOf(value.nodes, isText);

const isRegions = (value: unknown): value is Regions =>
  typeof value === 'object' &&
  value !== null &&
  'names' in value &&
  isListOf(value.names, isRegion) &&
  'latencyMicros' in value &&
  isListOf(value.latencyMicros, (row): row is readonly MicrosRange[] => isListOf(row, isRange));

const uniformLatencies = (
  names: Regions['names'],
  within: MicrosRange,
  between: MicrosRange,
): Regions['latencyMicros'] =>
  names.map((from) => names.map((to) => (from === to ? within : between)));

/** Returns whether a region's name and its first node come next. */
export const isRegionNext = (reader: Reader): boolean =>
  /^[a-z0-9]+$/.test(reader.keyword() ?? '') &&
  isNodeNext(reader, reader.peek(1)?.text === '=' ? 2 : 1);

/** Reads regions as JSON, or in words, which add to the `earlier` ones. */
export const readRegions = (reader: Reader, earlier: Regions | undefined): Regions => {
  if (earlier?.placed)
    throw new StorySyntaxError('A story cannot have both "world" and "regions". Keep one.');
  const token = reader.peek();
  if (token?.kind === 'json' && isRegions(token.value)) {
    reader.next(EXAMPLE);
    return token.value;
  }
  const names = [...(earlier?.names ?? [])];
  do {
    const name = reader.matching(/^[a-z0-9]+$/, EXAMPLE);
    reader.take('=');
    names.push({ name, nodes: readNodes(reader) });
    if (names.length > 100) reader.fail('fewer regions');
  } while (reader.take('|', '/') || isRegionNext(reader));
  let [within = DEFAULT_WITHIN_MICROS, between = DEFAULT_BETWEEN_MICROS] =
    earlier?.latencyMicros[0] ?? [];
  for (;;) {
    if (reader.take('within')) within = readRange(reader);
    else if (reader.take('between')) between = readRange(reader);
    else return { names, latencyMicros: uniformLatencies(names, within, between) };
  }
};

/** Formats regions in words if all are equally far apart, and otherwise as JSON. */
export const printRegions = (regions: Regions): string => {
  const { names, latencyMicros } = regions;
  const [within, between] = latencyMicros[0] ?? [];
  if (
    regions.placed ||
    within === undefined ||
    between === undefined ||
    names.some(({ nodes }) => nodes.length === 0) ||
    !isSameValue(latencyMicros, uniformLatencies(names, within, between))
  ) {
    return `regions ${JSON.stringify(regions)}`;
  }
  const groups = names.map(({ name, nodes }) => `${name} ${nodes.join(' ')}`).join(' | ');
  return `regions ${groups} within ${printRange(within)} between ${printRange(between)}`;
};
