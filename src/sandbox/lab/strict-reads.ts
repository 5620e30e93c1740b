/** The member by which an argument says that it has all its fields. */
export const SHAPE = 'shape$';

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
