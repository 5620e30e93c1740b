/* The JSON in which states and messages cross the sandbox's border. A Map, a Set, NaN and Infinity are tagged, as in `{"$set":[1]}`. */

const { parse, stringify } = JSON;

interface Tagged {
  readonly $map?: [unknown, unknown][];
  readonly $set?: unknown[];
  readonly $number?: string;
}

/** Gives an object a property that `Object.keys` and JSON leave out, and returns the object. */
export const hide = <Owner>(owner: Owner, name: string, value: unknown): Owner =>
  Object.defineProperty(owner, name, { value, configurable: true });

/** Makes `JSON.stringify` tag every Map and Set. */
export const tagCollections = (): void => {
  hide(Map.prototype, 'toJSON', function (this: Map<unknown, unknown>) {
    return { $map: [...this] };
  });
  hide(Set.prototype, 'toJSON', function (this: Set<unknown>) {
    return { $set: [...this] };
  });
};

const revive = (_: string, value: Tagged | null): unknown => {
  if (value === null || typeof value !== 'object') return value;
  if (value.$map) return new Map(value.$map);
  if (value.$set) return new Set(value.$set);
  return value.$number ? Number(value.$number) : value;
};

/** Reads tagged JSON. The empty text is `undefined`. */
export const decode = (json: string): unknown => {
  if (json === '') return undefined;
  return json.includes('{"$') ? parse(json, revive) : parse(json);
};

const replace = (_: string, value: unknown): unknown => {
  if (typeof value === 'function') throw new Error('A state or message cannot contain a function.');
  return typeof value === 'number' && !Number.isFinite(value) ? { $number: String(value) } : value;
};

/** Writes tagged JSON. `unchanged` is the value's earlier text, which saves a second pass if it is still right. */
export const encode = (value: unknown, unchanged?: string): string => {
  if (value === null) return 'null';
  const json: string | undefined = stringify(value);
  if (json === undefined) return stringify(value, replace) ?? '';
  // A replacer is slow. It is needed only for NaN and Infinity, which would otherwise become null.
  return json !== unchanged && json.includes('null') ? stringify(value, replace) : json;
};
