/* Words the `description`s of a step's transitions. An author may write "takes over", or a sentence that gives the reason. */

const isSentence = (description: string): boolean => /^[A-Z].*\.$/s.test(description.trim());

const withoutStops = (descriptions: readonly string[]): readonly string[] =>
  [...new Set(descriptions)].map((each) => each.trim().replace(/\.$/, ''));

/** Formats descriptions as an aside: " (takes over; needs no votes)". */
export const formatAside = (descriptions: readonly string[]): string =>
  descriptions.length === 0 ? '' : ` (${withoutStops(descriptions).join('; ')})`;

/**
 * Joins a clause, descriptions and the clause's `end`, without a final full stop. Sentences follow the whole clause, and
 * other descriptions are an aside.
 */
export const appendReasons = (clause: string, descriptions: readonly string[], end = ''): string =>
  descriptions.every(isSentence)
    ? [clause + end, ...withoutStops(descriptions)].join('. ')
    : clause + formatAside(descriptions) + end;
