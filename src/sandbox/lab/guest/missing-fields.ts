/* Makes a read of a missing field throw, from the reader's own line. The trap is the object's prototype, so a field that exists is read at full speed. */
import { SHAPE } from '../strict-reads.ts';

const refusingReads = (noun: string, isRefused: (name: string) => boolean): object =>
  new Proxy(
    {},
    {
      get(target, name, receiver) {
        if (typeof name === 'string' && !(name in target) && name !== 'toJSON' && isRefused(name))
          throw new Error(`${noun} has no field "${name}".`);
        return Reflect.get(target, name, receiver);
      },
    },
  );

/** Guards a call's arguments. An object from `withShape` refuses every missing field, and any other those in `unsetNames`. */
export const refuseMissingFields = (args: unknown, unsetNames: readonly string[]): void => {
  const trap =
    unsetNames.length > 0 && refusingReads('This object', (name) => unsetNames.includes(name));
  const visit = (member: unknown, depth: number): void => {
    if (typeof member !== 'object' || member === null) return;
    const value = member as { [SHAPE]?: [noun: string, ...optional: string[]] };
    const shape = value[SHAPE];
    // Below the list of nodes, only an object with a shape leads to another.
    if (!trap && !shape && depth > 1) return;
    delete value[SHAPE];
    const isPlain = !(Symbol.iterator in member);
    for (const each of isPlain ? Object.values(member) : (member as Iterable<unknown>))
      visit(each, depth + 1);
    if (Array.isArray(shape))
      Object.setPrototypeOf(
        member,
        refusingReads(shape[0], (name) => !shape.includes(name, 1)),
      );
    else if (trap && isPlain) Object.setPrototypeOf(member, trap);
  };
  visit(args, 0);
};
