import type { WireMessage } from '../../sim/machine/effect.ts';
import type { Listing, PseudocodeBlock } from './listing.ts';

/** A field of a message, under the name that the listing gives it. */
export interface NamedField {
  readonly name: string;
  /** Its name in the code and in stored runs. */
  readonly source: string;
  readonly value: unknown;
}

type Path = readonly string[];

const valueAt = (value: unknown, path: Path): unknown =>
  path.reduce(
    (inner, key) => (inner instanceof Object ? Reflect.get(inner, key) : undefined),
    value,
  );

/** Returns an object's entries, without those at some paths. */
const entriesWithout = (value: object, paths: readonly Path[]): [string, unknown][] =>
  Object.entries(value).flatMap(([key, inner]): [string, unknown][] => {
    const below = paths.filter(([first]) => first === key).map((path) => path.slice(1));
    if (inner === undefined || below.some(({ length }) => length === 0)) return [];
    if (below.length === 0) return [[key, inner]];
    const rest = entriesWithout(inner, below);
    return rest.length === 0 ? [] : [[key, Object.fromEntries(rest)]];
  });

/** Lists all the fields of a message once, starting with those that its handler renames. */
export const nameFields = (
  message: WireMessage,
  handler: PseudocodeBlock | undefined,
): readonly NamedField[] => {
  const renamed = (handler?.fields ?? []).filter(
    ({ path }) => valueAt(message, path) !== undefined,
  );
  return [
    ...renamed.map(({ name, path }) => ({
      name,
      source: path.at(-1) ?? name,
      value: valueAt(message, path),
    })),
    ...entriesWithout(message, [['type'], ...renamed.map(({ path }) => path)]).map(
      ([name, value]) => ({ name, source: name, value }),
    ),
  ];
};

/** Of several blocks for one type of message, such as Ack and Reject, returns the first whose fields it has. */
export const chooseHandler = (blocks: Listing, message: WireMessage): PseudocodeBlock | undefined =>
  blocks.find(({ fields = [] }) =>
    fields.every(({ path }) => valueAt(message, path) !== undefined),
  ) ?? blocks[0];
