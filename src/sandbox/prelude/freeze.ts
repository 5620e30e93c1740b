/* Freezes the values that a user's files create while they load. */
import { markConstant } from '../../kit/node/drafts.ts';

/** The methods that change a built-in container, which `Object.freeze` leaves working or fails without advice. */
const CHANGING_METHODS =
  /^(add|clear|copyWithin|delete|fill|getOrInsert\w*|next|pop|push|return|reverse|set([A-Z]\w*)?|shift|sort|splice|throw|unshift)$/;

const CONTAINERS = /^\[object (\w*Array|DataView|Date|(Weak)?(Map|Set)|Generator|.*Iterator.*)\]$/;

const tagOf = (value: object): string => Object.prototype.toString.call(value);

/** A user's files may bring their own copy of XState, so its classes are known by their members. */
export const isMachine = (value: unknown): value is { config: object; implementations: object } =>
  typeof Object(value).getInitialSnapshot === 'function' && 'root' in Object(value);

/** Lists the values of an object's own fields, without calling a getter. */
const fieldsOf = (value: object): readonly unknown[] =>
  Reflect.ownKeys(value).map((key) => Object.getOwnPropertyDescriptor(value, key)?.value);

const listMethods = (prototype: object | null): readonly string[] =>
  prototype === null
    ? []
    : [...Object.getOwnPropertyNames(prototype), ...listMethods(Object.getPrototypeOf(prototype))];

/** Returns a function that makes the changing methods of a built-in container pass their arguments to `beforeChange` first. */
export const createMethodGuard = (
  beforeChange: (args: readonly unknown[]) => void,
): ((value: object) => void) => {
  const guardedPrototypes = new Map<object, object>();
  const guard = (prototype: object): object => {
    const methods = listMethods(prototype)
      .filter((name) => CHANGING_METHODS.test(name))
      .map((name) => {
        function value(this: object, ...args: readonly unknown[]): unknown {
          beforeChange(args);
          return Reflect.get(prototype, name).apply(this, args);
        }
        return [name, { value, writable: true }];
      });
    const guarded: object = Object.create(prototype, Object.fromEntries(methods));
    guardedPrototypes.set(prototype, guarded).set(guarded, guarded);
    return guarded;
  };
  return (value) => {
    if (!Object.isExtensible(value) || !CONTAINERS.test(tagOf(value))) return;
    const prototype: object = Object.getPrototypeOf(value);
    Object.setPrototypeOf(value, guardedPrototypes.get(prototype) ?? guard(prototype));
  };
};

const freezeData = (value: object): void => {
  markConstant(value);
  Object.freeze(value);
};

/**
 * Freezes an object as far as its kind allows, and returns the values inside it. XState caches in its machines and
 * state nodes, and the objects of the engine, such as `Math` or a prototype, belong to the whole program.
 */
export const freezeOne = (
  value: object,
  guardMethods: (value: object) => void,
): readonly unknown[] => {
  if (typeof value === 'function') return Object.values(value);
  if (Object.hasOwn(value, 'constructor') && value.constructor?.prototype === value) return [];
  const tag = tagOf(value);
  if (tag === '[object Object]') {
    if (isMachine(value)) return [value.config, value.implementations];
    if ('order' in value && isMachine(Reflect.get(value, 'machine'))) return [];
    const fields = fieldsOf(value);
    freezeData(value);
    return fields;
  }
  if (!CONTAINERS.test(tag)) return [];
  guardMethods(value);
  // The language cannot freeze a typed array.
  if (ArrayBuffer.isView(value)) return [value.buffer];
  freezeData(value);
  if (value instanceof Map) return [...value.keys(), ...value.values()];
  return value instanceof Set ? [...value] : Object.values(value);
};
