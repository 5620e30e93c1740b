import { normalizeLink } from './link-text.ts';

const NUMBERS = { t: /^\d{1,6}(?:\.\d{1,6})?/, e: /^\d{1,9}/, r: /^[1-9]\d{0,5}/ };

/** Reduces the query of a run's link to the numbers with which `t`, `e` and `r` start, and lists the text left over. */
export const salvageQuery = (
  typed: string,
): { readonly query: string; readonly ignored: readonly string[] } => {
  const [given, kept] = [new URLSearchParams(typed), new URLSearchParams()];
  const ignored: string[] = [];
  for (const [name, pattern] of Object.entries(NUMBERS)) {
    const value = given.get(name);
    if (value === null) continue;
    const number = name === 'e' && !kept.has('t') ? undefined : pattern.exec(value)?.[0];
    if (number !== undefined) kept.set(name, number);
    if (number !== value) ignored.push(number ? value.slice(number.length) : `${name}=${value}`);
  }
  return { query: kept.toString(), ignored };
};

const TRACKING = /^(?:utm_|mc_|_hs|_g[al]$)|clid$|^(?:igshid|mkt_tok|ref|si|usp)$/;

/** Returns a notice if a link has unknown or conflicting parameters. Tracking parameters do not count. */
export const unusedParameterNotices = (
  link: string,
  known: readonly string[],
): readonly string[] => {
  const query = new URLSearchParams(normalizeLink(link).split('?')[1]);
  const unused = [...query]
    .filter(([name, value]) =>
      known.includes(name) ? query.get(name) !== value : !TRACKING.test(name),
    )
    .map((pair) => pair.map(encodeURIComponent).join('='));
  return unused.length === 0
    ? []
    : [
        `Ignored in this link: ${unused.join(', ').slice(0, 120)}. Its parameters are ${known.join(', ')}, and each can be given once.`,
      ];
};
