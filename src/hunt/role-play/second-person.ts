import type { NodeId } from '../../sim/data/identifiers.ts';

/** Matches a server's name, except in an ID such as `n2#1` or `n2.1`, or a timestamp such as `(4, n2)`. */
const mentionOf = (server: NodeId): string => `\\b${server}(?![\\w#)’]|\\.\\d)`;

const IRREGULAR_VERBS: Readonly<Record<string, string>> = { has: 'have', is: 'are', does: 'do' };

const conjugate = (verb: string): string =>
  IRREGULAR_VERBS[verb] ?? verb.replace(/ies$/, 'y').replace(/(?<=sh|ch|ss)es$|s$/, '');

/** Addresses an event's clause to the user's server: "n2 times out and aborts" becomes "you time out and abort". */
export const toSecondPerson = (clause: string, server: NodeId): string => {
  const addressed = clause.replace(new RegExp(mentionOf(server), 'g'), 'you');
  if (!clause.startsWith(`${server} `)) return addressed;
  return addressed
    .replace(/\bitself\b/, 'yourself')
    .replace(/\bbecause it\b/, 'because you')
    .replace(/(?<=\b(?:you|and) )[a-z]+s\b/g, conjugate);
};

/** Marks the first mention of the user's server in a verdict, which keeps the names that the stage shows. */
export const markOwnServer = (verdict: string, server: NodeId): string =>
  verdict.replace(new RegExp(mentionOf(server)), '$& (you)');
