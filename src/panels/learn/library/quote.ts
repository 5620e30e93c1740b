import { contentWords, findNamesInQuery, indexedWords, phraseKey, stem } from './query-words.ts';
import type { QueryTermMatches } from './ranking.ts';
import type { SearchDocument, SearchPassage } from './search-documents.ts';

/**
 * The usual maximum length of a quotation. It continues with whole sentences up to this length, since a reason often
 * follows its claim.
 */
const QUOTE_LENGTH = 280;

/**
 * The minimum length of a quotation. A shorter text is a title or a theorem's name, which says nothing without what
 * follows.
 */
const SHORTEST_QUOTE = 45;

/**
 * A result quotes and opens a passage, such as a story's caption, only if that raises its coverage of the query by this
 * factor over the title and summary alone.
 */
const CAPTION_MARGIN = 1.3;

const coverageOf = (text: string, words: readonly QueryTermMatches[]): number => {
  const stems = new Set(indexedWords(text).map(stem));
  return words.reduce(
    (sum, { rarity, terms }) => sum + (terms.some((term) => stems.has(term)) ? rarity : 0),
    0,
  );
};

const excerptOf = (text: string, words: readonly QueryTermMatches[]): string => {
  if (text.length <= QUOTE_LENGTH) return text;
  // A table's row is quoted from its start, since a cell means nothing alone.
  const isRow = text.includes(' · ');
  const sentences = text.split(/(?<=[.?!]”?) /);
  const coverages = sentences.map((sentence) => coverageOf(sentence, words));
  const rest = sentences.slice(isRow ? 0 : coverages.indexOf(Math.max(...coverages)));
  const lengthOf = (count: number): number => rest.slice(0, count).join(' ').length;
  return rest
    .filter((_, index) => lengthOf(index) < SHORTEST_QUOTE || lengthOf(index + 1) <= QUOTE_LENGTH)
    .join(' ');
};

/** Finds the paragraph of a section that defines a topic, or else the first that mentions it. */
export const findDefinition = (
  { passages = [], summary, topics }: SearchDocument,
  topicKey: string | undefined,
): SearchPassage | undefined => {
  if (summary !== '') return undefined;
  const mentions = (text: string): boolean =>
    findNamesInQuery(contentWords(text.toLowerCase()), (key) => key === topicKey).keys.length > 0;
  // A bold term defines the topic only if the whole term is one of the section's topics. "CAP theorem" defines CAP, but
  // "availability zones" does not define availability.
  const isTopic = (term: string): boolean =>
    mentions(term) && topics.map(phraseKey).includes(phraseKey(term));
  return (
    passages.find(({ defines }) => defines?.some(isTopic)) ??
    passages.find(({ text }) => text.length >= SHORTEST_QUOTE && mentions(text)) ??
    passages.find(({ text }) => mentions(text))
  );
};

/**
 * Returns the text that a search result shows, and the link that it opens: the best passage if that adds enough, or
 * else the summary.
 */
export const searchExcerptOf = (
  { category, href, passages = [], summary, title }: SearchDocument,
  best: SearchPassage | undefined,
  words: readonly QueryTermMatches[],
): SearchPassage => {
  const passage = best ?? passages[0];
  const heading = `${category} ${title} ${summary}`;
  if (passage === undefined) return { text: summary, href };
  const addsLittle =
    coverageOf(`${heading} ${best?.text ?? ''}`, words) <=
    CAPTION_MARGIN * coverageOf(heading, words);
  if (summary !== '' && addsLittle) return { text: summary, href };
  return { ...passage, text: excerptOf(passage.text, words), href: best?.href ?? href };
};
