/** The member by which an argument says that it has all its fields. */
const SHAPE = 'shape$';

/**
 * Marks an argument of a strict call, so that reading any field that it lacks throws, unless that field is optional.
 * @param noun begins the error's sentence, as in `A node has no field "stat".`
 */
export const withShape = (
  noun: string,
  value: object,
  optional: readonly string[] = [],
): object => ({
  ...value,
  [SHAPE]: [noun, ...optional],
});

/** Returns the name of the field in an error that a strict call has thrown, if it is about one. */
export const missingFieldIn = (message: string): string | undefined =>
  / has no field "(.*)"\.$/.exec(message)?.[1];

/**
 * The part of the runtime that makes a read of a missing field throw, from the reader's own line. The trap is the
 * object's prototype, so a field that exists is read at full speed.
 */
export const STRICT_READS = `
const refusingReads = (noun, isRefused) => new Proxy({}, {
  get(target, name, receiver) {
    if (typeof name === 'string' && !(name in target) && name !== 'toJSON' && isRefused(name))
      throw new Error(noun + ' has no field "' + name + '".');
    return Reflect.get(target, name, receiver);
  },
});
const refuseMissingFields = (args, unsetNames) => {
  const trap = unsetNames.length > 0 && refusingReads('This object', (name) => unsetNames.includes(name));
  const visit = (value, depth) => {
    if (typeof value !== 'object' || value === null) return;
    const shape = value.${SHAPE};
    // Below the list of nodes, only an object with a shape leads to another.
    if (!trap && !shape && depth > 1) return;
    delete value.${SHAPE};
    const isPlain = !(Symbol.iterator in value);
    for (const member of isPlain ? Object.values(value) : value) visit(member, depth + 1);
    if (Array.isArray(shape)) Object.setPrototypeOf(value, refusingReads(shape[0], (name) => !shape.includes(name, 1)));
    else if (trap && isPlain) Object.setPrototypeOf(value, trap);
  };
  visit(args, 0);
};
`;
